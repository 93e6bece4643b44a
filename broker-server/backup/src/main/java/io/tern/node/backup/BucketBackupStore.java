package io.tern.node.backup;

import io.tern.node.config.CredentialsSource;
import io.tern.node.config.WallClock;
import io.tern.node.outbound.AwsAccess;
import io.tern.node.outbound.Bucket;
import io.tern.node.outbound.BucketFailure;
import io.tern.node.outbound.BucketListing;
import io.tern.state.limits.ClusterLimits;
import io.tern.support.CommandFailure;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.NoSuchFileException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * A backup in a bucket that speaks the protocol of S3, under a prefix. A file is kept in pieces,
 * each an object {@code name/0}, {@code name/1} and so on: a piece fits into memory and is sent
 * again by itself. The last one is shorter than the others, if only by all its bytes.
 */
final class BucketBackupStore implements BackupStore {
  private static final Duration ANSWERS_WITHIN = Duration.ofMinutes(2);

  private final Bucket bucket;

  /** Whether it is part of a backup set, whose key must be allowed to list the bucket. */
  private final boolean isInSet;

  private BucketBackupStore(Bucket bucket, boolean isInSet) {
    this.isInSet = isInSet;
    this.bucket = bucket;
  }

  static BucketBackupStore of(String url, AwsAccess access) throws IOException {
    CredentialsSource credentials =
        access
            .credentials(WallClock.system())
            .orElseThrow(() -> CommandFailure.usage("a bucket needs " + access.choices()));
    return new BucketBackupStore(new Bucket(url, credentials, ANSWERS_WITHIN, access.tls()), false);
  }

  @Override
  public String show(String name) {
    return bucket.url(name);
  }

  @Override
  public OutputStream create(String name) {
    return new Pieces(name);
  }

  @Override
  public void complete(String name, byte[] content) throws IOException {
    if (content.length < ClusterLimits.BACKUP_PIECE_BYTES) {
      // One piece, which need not be copied.
      repeat(() -> bucket.put(name + "/0", content));
      return;
    }
    try (OutputStream out = create(name)) {
      out.write(content);
    }
  }

  @Override
  public InputStream open(String name) throws IOException {
    byte[] first = get(name, 0);
    if (first == null) {
      throw new NoSuchFileException(
          show(name),
          null,
          "not found, or this access key has no permission to read it (s3:GetObject)");
    }
    return new Joined(name, first);
  }

  @Override
  public void delete(String name, long bytes) throws IOException {
    for (long piece = 0; piece <= bytes / ClusterLimits.BACKUP_PIECE_BYTES; piece++) {
      String object = name + "/" + piece;
      repeat(() -> bucket.delete(object));
    }
  }

  @Override
  public BackupStore child(String name) {
    return new BucketBackupStore(bucket.below(name), true);
  }

  @Override
  public List<String> children(String prefix) throws IOException {
    Set<String> children = new TreeSet<>();
    eachObject(
        prefix,
        object -> {
          int slash = object.indexOf('/');
          if (slash > 0) {
            children.add(object.substring(0, slash));
          }
        });
    return List.copyOf(children);
  }

  /** The pieces of a file are objects below its name. */
  @Override
  public List<String> files() throws IOException {
    return children("");
  }

  @Override
  public String location() {
    return bucket.url("").replaceFirst("/$", "");
  }

  @Override
  public void deleteTree(String name) throws IOException {
    eachObject(name + "/", object -> repeat(() -> bucket.delete(object)));
  }

  private interface Visitor {
    void visit(String object) throws IOException;
  }

  private void eachObject(String prefix, Visitor visitor) throws IOException {
    String next = "";
    do {
      String token = next;
      BucketListing page = answer(() -> bucket.list(prefix, token));
      for (String object : page.names()) {
        // A store that ignores the prefix must not cause the deletion of other backups.
        if (object.startsWith(prefix)) {
          visitor.visit(object);
        }
      }
      next = page.next();
    } while (!next.isEmpty());
  }

  @Override
  public boolean canReuse(BackupStore base) {
    return base instanceof BucketBackupStore other && bucket.isInSameStore(other.bucket);
  }

  /** The bucket copies the objects itself. The URL of the base must have its name in the path. */
  @Override
  public boolean reuse(BackupStore base, String name, long bytes) throws IOException {
    Bucket source = ((BucketBackupStore) base).bucket;
    for (long piece = 0; piece <= bytes / ClusterLimits.BACKUP_PIECE_BYTES; piece++) {
      String object = name + "/" + piece;
      if (!answer(() -> bucket.copy(source, object))) {
        return false;
      }
    }
    return true;
  }

  private byte @Nullable [] get(String name, long piece) throws IOException {
    return answer(() -> find(name + "/" + piece)).orElse(null);
  }

  private Optional<byte[]> find(String object) throws IOException {
    try {
      return Optional.of(bucket.get(object, ClusterLimits.BACKUP_PIECE_BYTES));
    } catch (BucketFailure failure) {
      if (failure.status() == Bucket.NOT_FOUND || (isDenied(failure) && !isListed(object))) {
        return Optional.empty();
      }
      throw failure;
    }
  }

  /** S3 also answers so for a missing object, unless the key may list the whole bucket. */
  private static boolean isDenied(BucketFailure failure) {
    return failure.status() == Bucket.FORBIDDEN
        && (failure.code().isEmpty() || failure.code().equals("AccessDenied"));
  }

  private boolean isListed(String object) throws IOException {
    try {
      BucketListing page = bucket.list(object, "");
      return page.names().contains(object) || !page.next().isEmpty();
    } catch (BucketFailure unlisted) {
      if (isInSet || unlisted.isOutage()) {
        throw unlisted;
      }
      return false;
    }
  }

  private interface Request {
    void send() throws IOException;
  }

  private interface Question<T> {
    T ask() throws IOException;
  }

  private static void repeat(Request request) throws IOException {
    var _ =
        answer(() -> {
          request.send();
          return true;
        });
  }

  /** Asks again after a temporary failure. */
  private static <T> T answer(Question<T> question) throws IOException {
    for (int attempt = 1; ; attempt++) {
      try {
        return question.ask();
      } catch (BucketFailure failure) {
        if (!failure.isTemporary() || attempt == ClusterLimits.BACKUP_ATTEMPTS) {
          throw failure;
        }
      }
      RetryPauses.after(attempt);
    }
  }

  /** Cuts a file into pieces as it comes. */
  private final class Pieces extends OutputStream {
    private final String name;
    private final ByteArrayOutputStream piece = new ByteArrayOutputStream();
    private long number;
    private boolean closed;

    Pieces(String name) {
      this.name = name;
    }

    @Override
    public void write(int octet) throws IOException {
      write(new byte[] {(byte) octet}, 0, 1);
    }

    @Override
    public void write(byte[] bytes, int offset, int length) throws IOException {
      int from = offset;
      int end = offset + length;
      while (from < end) {
        int fits = Math.min(end - from, ClusterLimits.BACKUP_PIECE_BYTES - piece.size());
        piece.write(bytes, from, fits);
        from += fits;
        if (piece.size() == ClusterLimits.BACKUP_PIECE_BYTES) {
          put();
        }
      }
    }

    private void put() throws IOException {
      String object = name + "/" + number++;
      repeat(() -> bucket.put(object, piece.toByteArray()));
      piece.reset();
    }

    @Override
    public void close() throws IOException {
      if (!closed) {
        closed = true;
        put();
      }
    }
  }

  /** Reads the pieces one after another. */
  private final class Joined extends InputStream {
    private final String name;
    private byte[] piece;
    private int at;
    private long number;

    Joined(String name, byte[] first) {
      this.name = name;
      this.piece = first;
    }

    @Override
    public int read() throws IOException {
      byte[] one = new byte[1];
      return read(one, 0, 1) < 0 ? -1 : one[0] & 0xff;
    }

    @Override
    public int read(byte[] into, int offset, int length) throws IOException {
      if (at == piece.length) {
        if (piece.length < ClusterLimits.BACKUP_PIECE_BYTES) {
          return -1;
        }
        byte[] next = get(name, ++number);
        if (next == null) {
          throw new NoSuchFileException(show(name) + "/" + number);
        }
        piece = next;
        at = 0;
        return read(into, offset, length);
      }
      int given = Math.min(length, piece.length - at);
      System.arraycopy(piece, at, into, offset, given);
      at += given;
      return given;
    }
  }
}
