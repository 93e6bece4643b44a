package io.tern.client;

import io.grpc.ChannelCredentials;
import io.grpc.netty.shaded.io.grpc.netty.GrpcSslContexts;
import io.grpc.netty.shaded.io.grpc.netty.NettySslContextChannelCredentials;
import io.grpc.netty.shaded.io.netty.handler.ssl.SslContextBuilder;
import io.grpc.netty.shaded.io.netty.handler.ssl.SslProvider;
import io.grpc.netty.shaded.io.netty.util.NetUtil;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.CertificateParsingException;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Collection;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLException;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509ExtendedTrustManager;

/**
 * Whom a client takes for a node of its cluster: one whose certificate is of a trusted authority
 * and names the address that was called, or one of the client's endpoints. So leaders are reached
 * at addresses that are in no certificate. {@link TernClient.Builder#tls(Path)} has it done.
 */
public final class ClusterTrust extends X509ExtendedTrustManager {
  private static final Pattern BLOCK =
      Pattern.compile("-----BEGIN CERTIFICATE-----([^-]*)-----END");
  private static final int DNS_NAME = 2;
  private static final int IP_ADDRESS = 7;

  private final X509ExtendedTrustManager authorities;
  private final Set<String> names = new HashSet<>();

  private ClusterTrust(X509ExtendedTrustManager authorities, List<String> endpoints) {
    this.authorities = authorities;
    for (String endpoint : endpoints) {
      String host = endpoint.replaceFirst(":\\d+$", "").toLowerCase(Locale.ROOT);
      InetAddress address = NetUtil.createInetAddressFromIpAddressString(host);
      names.add(address == null ? host : address.getHostAddress());
      if (address == null && host.indexOf('.') < host.lastIndexOf('.')) {
        names.add("*" + host.substring(host.indexOf('.')));
      }
    }
  }

  /**
   * TLS for channels to the nodes of one cluster.
   *
   * @param authorities none for those of the JDK
   * @param endpoints each as {@code host:port}
   */
  public static ChannelCredentials credentials(
      List<X509Certificate> authorities, List<String> endpoints) {
    try {
      return NettySslContextChannelCredentials.create(
          GrpcSslContexts.configure(SslContextBuilder.forClient(), SslProvider.JDK)
              .trustManager(new ClusterTrust(trusting(authorities), endpoints))
              .build());
    } catch (SSLException missing) {
      throw new UncheckedIOException(missing);
    }
  }

  /**
   * The certificates in a file of PEM; at least one.
   *
   * @throws IllegalArgumentException saying what is wrong with the file
   */
  public static List<X509Certificate> read(Path file) {
    List<X509Certificate> found = new ArrayList<>();
    try (InputStream in = Files.newInputStream(file)) {
      String text =
          new String(in.readNBytes(ClientLimits.AUTHORITIES_BYTES), StandardCharsets.ISO_8859_1);
      Matcher block = BLOCK.matcher(text.replaceAll("\\\\[rn]", ""));
      while (block.find()) {
        byte[] content = Base64.getMimeDecoder().decode(block.group(1));
        found.add(
            (X509Certificate)
                CertificateFactory.getInstance("X.509")
                    .generateCertificate(new ByteArrayInputStream(content)));
      }
    } catch (IOException unreadable) {
      throw new IllegalArgumentException(file + " cannot be read", unreadable);
    } catch (CertificateException | IllegalArgumentException damaged) {
      throw new IllegalArgumentException(file + " has a damaged certificate", damaged);
    }
    if (found.isEmpty()) {
      throw new IllegalArgumentException(
          file + " is not PEM: it must be UTF-8 text with a line -----BEGIN CERTIFICATE-----");
    }
    return found;
  }

  /** The JDK's check of certificates against these authorities; without any, against its own. */
  public static X509ExtendedTrustManager trusting(List<X509Certificate> authorities) {
    try {
      KeyStore store = KeyStore.getInstance(KeyStore.getDefaultType());
      store.load(null, null);
      for (X509Certificate authority : authorities) {
        store.setCertificateEntry("authority-" + store.size(), authority);
      }
      TrustManagerFactory factory = TrustManagerFactory.getInstance("PKIX");
      factory.init(authorities.isEmpty() ? null : store);
      return (X509ExtendedTrustManager) factory.getTrustManagers()[0];
    } catch (GeneralSecurityException | IOException missing) {
      throw new IllegalStateException("This JDK cannot check certificates", missing);
    }
  }

  /** The DNS names and IP addresses that a certificate is for, in lower case. */
  public static List<String> namesIn(X509Certificate certificate)
      throws CertificateParsingException {
    Collection<List<?>> all = certificate.getSubjectAlternativeNames();
    return all == null
        ? List.of()
        : all.stream()
            .filter(name -> name.get(0).equals(DNS_NAME) || name.get(0).equals(IP_ADDRESS))
            .map(name -> name.get(1).toString().toLowerCase(Locale.ROOT))
            .toList();
  }

  @Override
  public void checkClientTrusted(X509Certificate[] chain, String kind) throws CertificateException {
    authorities.checkClientTrusted(chain, kind);
  }

  @Override
  public void checkClientTrusted(X509Certificate[] chain, String kind, Socket socket)
      throws CertificateException {
    authorities.checkClientTrusted(chain, kind, socket);
  }

  @Override
  public void checkClientTrusted(X509Certificate[] chain, String kind, SSLEngine engine)
      throws CertificateException {
    authorities.checkClientTrusted(chain, kind, engine);
  }

  @Override
  public void checkServerTrusted(X509Certificate[] chain, String kind) throws CertificateException {
    authorities.checkServerTrusted(chain, kind);
  }

  @Override
  public void checkServerTrusted(X509Certificate[] chain, String kind, Socket socket)
      throws CertificateException {
    authorities.checkServerTrusted(chain, kind, socket);
  }

  @Override
  public void checkServerTrusted(X509Certificate[] chain, String kind, SSLEngine engine)
      throws CertificateException {
    try {
      authorities.checkServerTrusted(chain, kind, engine);
    } catch (CertificateException refused) {
      if (Collections.disjoint(namesIn(chain[0]), names)) {
        throw refused;
      }
      authorities.checkServerTrusted(chain, kind);
    }
  }

  @Override
  public X509Certificate[] getAcceptedIssuers() {
    return authorities.getAcceptedIssuers();
  }
}
