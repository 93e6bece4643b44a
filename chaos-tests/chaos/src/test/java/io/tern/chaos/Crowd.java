package io.tern.chaos;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

/** Many connections of which little comes, held until it is closed. For FewFilesTest. */
final class Crowd implements AutoCloseable {
  private static final byte[] HEAD =
      """
      POST / HTTP/1.1\r
      Host: x\r
      Content-Type: application/x-amz-json-1.0\r
      X-Amz-Target: AmazonSQS.SendMessage\r
      Content-Length: 8000000\r
      \r
      """
          .getBytes(StandardCharsets.ISO_8859_1);

  private final List<SocketChannel> silent = new ArrayList<>();
  private final List<Socket> uploads = new ArrayList<>();

  /** Connections that send nothing. */
  void connect(int port, int count) throws IOException {
    InetSocketAddress address = new InetSocketAddress(InetAddress.getLoopbackAddress(), port);
    for (int i = 0; i < count; i++) {
      silent.add(SocketChannel.open(address));
    }
  }

  /** Requests of eight megabytes whose senders stop after so many bytes. */
  void upload(int port, int count, int bytes) throws IOException {
    byte[] start = new byte[bytes];
    for (int i = 0; i < count; i++) {
      Socket socket = new Socket(InetAddress.getLoopbackAddress(), port);
      uploads.add(socket);
      try {
        socket.getOutputStream().write(HEAD);
        socket.getOutputStream().write(start);
      } catch (IOException refusedAlready) {
        // Its answer is there to be read, or it is gone.
      }
    }
  }

  /** A call over gRPC with a message of eight megabytes, of which a hundredth comes. */
  static Socket call(int port) throws IOException {
    Socket socket = new Socket(InetAddress.getLoopbackAddress(), port);
    ByteArrayOutputStream headers = new ByteArrayOutputStream();
    // From the table that all have: POST, http.
    headers.write(new byte[] {(byte) 0x83, (byte) 0x86});
    header(headers, ":path", "/tern.sqs.Sqs/SendMessage");
    header(headers, ":authority", "x");
    header(headers, "content-type", "application/grpc");
    header(headers, "te", "trailers");
    ByteBuffer message = ByteBuffer.allocate(16_000).put((byte) 0).putInt(8_000_000);
    OutputStream out = socket.getOutputStream();
    out.write("PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n".getBytes(StandardCharsets.ISO_8859_1));
    out.write(frame(4, 0, 0, new byte[0]));
    out.write(frame(1, 4, 1, headers.toByteArray()));
    for (int i = 0; i < 5; i++) {
      out.write(frame(0, 0, 1, message.array()));
    }
    return socket;
  }

  private static void header(ByteArrayOutputStream headers, String name, String value) {
    headers.write(0);
    headers.write(name.length());
    headers.writeBytes(name.getBytes(StandardCharsets.ISO_8859_1));
    headers.write(value.length());
    headers.writeBytes(value.getBytes(StandardCharsets.ISO_8859_1));
  }

  private static byte[] frame(int type, int flags, int stream, byte[] payload) {
    return ByteBuffer.allocate(9 + payload.length)
        .putInt(payload.length << 8 | type)
        .put((byte) flags)
        .putInt(stream)
        .put(payload)
        .array();
  }

  /** What the first of these senders is told. */
  RawHttp.Outcome firstUpload() throws IOException {
    Socket first = uploads.getFirst();
    first.setSoTimeout(20_000);
    return RawHttp.readOutcome(first);
  }

  @Override
  public void close() throws IOException {
    for (SocketChannel channel : silent) {
      channel.close();
    }
    for (Socket socket : uploads) {
      socket.close();
    }
  }
}
