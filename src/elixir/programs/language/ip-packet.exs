defmodule Packet do
  import Bitwise

  def build(source, target, payload) do
    header = fn sum -> <<4::4, 5::4, 0, 20 + byte_size(payload)::16, 7::16, 0b010::3, 0::13, 64, 17, sum::16, source::binary-4, target::binary-4>> end
    header.(checksum(header.(0))) <> payload
  end

  def parse(<<4::4, words::4, _, total::16, _::16, _::1, whole::1, _::14, ttl, _, _::16, source::32, _::32, payload::binary-size(total - words * 4)>> = packet),
    do: {:ok, [valid: checksum(binary_part(packet, 0, 20)) == 0, whole: whole == 1, ttl: ttl, source: Integer.digits(source, 256), payload: payload]}

  def parse(_other), do: :error

  defp checksum(bytes) do
    sum = Enum.sum(for <<word::16 <- bytes>>, do: word)
    bnot((sum &&& 0xFFFF) + (sum >>> 16)) &&& 0xFFFF
  end
end

packet = Packet.build(<<10, 0, 0, 1>>, <<10, 0, 0, 2>>, "ping")
IO.inspect(packet, base: :hex)
IO.inspect({Packet.parse(packet), Packet.parse(packet <> "!")})
IO.inspect(<<-2::little-signed-16, 1.5::float-32, 0.1::float-16, 65519.0::float-little-16, "é"::utf16, 5::3>>)
IO.inspect(for <<(half::float-16 <- <<0x3C00::16, 0xC001::16, 1::16, 0x7BFF::16>>)>>, do: half)
