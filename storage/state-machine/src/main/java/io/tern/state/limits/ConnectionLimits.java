package io.tern.state.limits;

/** The numbers of open files, connections and uploads, beside {@link Limits}. */
public final class ConnectionLimits {

  /** Open files that a node keeps for its database, logs and peers, or half of a lower limit. */
  public static final int FILES_RESERVED = 20_480;

  /** A limit of open files below this is worth a warning. */
  public static final int FILES_ADVISED = 8_192;

  /** Files that the database of one partition keeps open; others are opened when read. */
  public static final int PARTITION_FILES = 512;

  /** The same where few files may be open. */
  public static final int LEAST_PARTITION_FILES = 32;

  /** Connections of the admin port: some for operators, one for each of their tools. */
  public static final int ADMIN_CONNECTIONS = 256;

  /** Connections of the peer port, and of the Raft port. */
  public static final int PEER_CONNECTIONS = 256;

  /** Of this many connections of a port one is kept for a newcomer, to be told if all are busy. */
  public static final int CONNECTIONS_PER_SPARE = 16;

  /** Connections told to close that may still be open; a port accepts no more meanwhile. */
  public static final int CONNECTIONS_CLOSING = 64;

  /** How long it then waits before it looks again. */
  public static final int ACCEPT_PAUSE_MILLIS = 5;

  /** How long the client of such a gRPC connection may take to say goodbye. */
  public static final int GOODBYE_MILLIS = 250;

  /** Bytes of a request's body that count as progress. */
  public static final int UPLOAD_STEP_BYTES = 16_384;

  /** How long a body may take for that many bytes, or for its end. */
  public static final long UPLOAD_STEP_MILLIS = 10_000;

  /** The same for a body whose room others need. */
  public static final long CROWDED_STEP_MILLIS = 500;

  /** Bytes of a body up to which it may take from the room that is kept for small requests. */
  public static final int SMALL_REQUEST_BYTES = 65_536;

  /** That room, a part of {@link Limits#REQUEST_BYTES_HELD}. */
  public static final long SMALL_REQUEST_BYTES_HELD = 16L * 1_048_576;

  /** How long a client that is still sending has to read why it was refused. */
  public static final long REFUSAL_READ_MILLIS = 1_000;

  /** Requests at once on one connection of HTTP/2. */
  public static final int HTTP_STREAMS = 1_000;

  /** Bytes that a client may send ahead in one request of HTTP/2: a usual batch of records. */
  public static final int HTTP_STREAM_WINDOW_BYTES = 1_048_576;

  /** The same for all requests of a connection. */
  public static final int HTTP_CONNECTION_WINDOW_BYTES = 4 * 1_048_576;

  /** The largest piece in which a body is handed over: a frame of HTTP/2, a chunk of HTTP/1.1. */
  public static final int HTTP_CHUNK_BYTES = 65_536;

  /** A longer body is authenticated and decoded on a worker, since that takes milliseconds. */
  public static final int EVENT_LOOP_BODY_BYTES = 2 * 1_048_576;

  /** How long a port with TLS waits for the first byte, and then for the end of the handshake. */
  public static final long HANDSHAKE_MILLIS = 10_000;

  /** Bytes of a file with certificates or a key. */
  public static final int PEM_FILE_BYTES = 1_048_576;

  /** The pause between two looks at those files. */
  public static final long CERTIFICATE_LOOK_MILLIS = 1_000;

  /** Texts of one kind that callers repeat, and that a node reads once: URLs of queues, claims. */
  public static final int REPEATED_TEXTS = 1_024;

  /** A longer one is read each time. */
  public static final int REPEATED_CHARACTERS = 512;

  /** Calls of the console that a node has under way, of all viewers. */
  public static final int CONSOLE_CALLS = 64;

  /** Further calls of those who have yet to sign in; one more ends the oldest. */
  public static final int ANONYMOUS_CONSOLE_CALLS = 16;

  /** How long such a call may take. */
  public static final long ANONYMOUS_CONSOLE_MILLIS = 5_000;

  /** Bytes of such a call that brings neither a message nor a policy. */
  public static final int CONSOLE_QUESTION_BYTES = 16_384;

  private ConnectionLimits() {}
}
