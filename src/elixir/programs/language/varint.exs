defmodule Wire do
  def encode(number) when number in 0..127, do: <<number>>
  def encode(number) when is_integer(number), do: <<1::1, number::7, encode(Bitwise.bsr(number, 7))::binary>>
  def encode(text) when is_binary(text), do: [encode(byte_size(text)), text]

  def integer(<<0::1, number::7, rest::binary>>), do: {number, rest}
  def integer(<<1::1, low::7, rest::binary>>), do: with({high, rest} <- integer(rest), do: {high * 128 + low, rest})

  def text(bytes) do
    {size, rest} = integer(bytes)
    <<text::binary-size(^size), rest::binary>> = rest
    {text, rest}
  end
end

bytes = IO.iodata_to_binary(Enum.map([300, "héllo", 2 ** 70], &Wire.encode/1))
IO.puts(Base.encode16(bytes, case: :lower))
{first, rest} = Wire.integer(bytes)
{second, rest} = Wire.text(rest)
IO.inspect({first, second, Wire.integer(rest)})
Wire.text(<<9, "short">>)
