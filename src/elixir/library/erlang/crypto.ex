defmodule :crypto do
  # The state of a hash is the data so far.
  def hash_init(algorithm), do: tap({:hash, algorithm, []}, &hash_final/1)
  def hash_update({:hash, algorithm, data}, more), do: {:hash, algorithm, [data | IO.iodata_to_binary(more)]}
  def hash_final({:hash, algorithm, data}), do: hash(algorithm, data)

  def macN(type, algorithm, key, data, size), do: binary_slice(mac(type, algorithm, key, data), 0, size)

  def hash_equals(left, right) do
    (is_binary(left) and is_binary(right) and byte_size(left) == byte_size(right)) or :erlang.error(:badarg)
    left == right
  end

  def pbkdf2_hmac(algorithm, password, salt, rounds, size) when rounds > 0 and size > 0 do
    sign = &mac(:hmac, algorithm, password, &1)

    for(block <- 1..ceil(size / byte_size(sign.(""))), into: "") do
      [salt, <<block::32>>] |> sign.() |> Stream.iterate(sign) |> Stream.take(rounds) |> Enum.reduce(&exor/2)
    end
    |> binary_part(0, size)
  end

  def bytes_to_integer(bytes), do: :binary.decode_unsigned(bytes)

  def mod_pow(base, exponent, modulus) do
    case power(unsigned(base), unsigned(exponent), unsigned(modulus), 1) do
      0 -> ""
      result -> :binary.encode_unsigned(result)
    end
  end

  defp unsigned(number), do: if(is_binary(number), do: bytes_to_integer(number), else: number)

  defp power(_base, 0, modulus, product), do: rem(product, modulus)

  defp power(base, exponent, modulus, product) when exponent > 0 do
    product = if rem(exponent, 2) == 1, do: rem(product * base, modulus), else: product
    power(rem(base * base, modulus), div(exponent, 2), modulus, product)
  end
end
