factorial = &Enum.product(1..&1)
IO.puts(factorial.(40))
IO.inspect(factorial.(100) |> Integer.digits() |> Enum.sum())
IO.puts(Stream.unfold({0, 1}, fn {a, b} -> {a, {b, a + b}} end) |> Enum.at(300))

power = fn base, exponent, modulus ->
  for bit <- Integer.digits(exponent, 2), reduce: 1, do: (result -> rem(result * result * base ** bit, modulus))
end

{p, q, e} = {2 ** 61 - 1, 2 ** 89 - 1, 65_537}
{1, d, _} = Integer.extended_gcd(e, (p - 1) * (q - 1))
secret = power.(:binary.decode_unsigned("attack at dawn"), e, p * q)
IO.puts(Integer.to_string(secret, 36))
IO.puts(:binary.encode_unsigned(power.(secret, Integer.mod(d, (p - 1) * (q - 1)), p * q)))
IO.inspect({div(-p * q, 1000), rem(-q, 1000), q / p, trunc(1.0e25), 2 ** 53 + 1 > 2.0 ** 53})
