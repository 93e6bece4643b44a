package io.tern.chaos.container;

import java.net.InetAddress;
import java.net.UnknownHostException;
import java.net.spi.InetAddressResolver;
import java.net.spi.InetAddressResolverProvider;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/**
 * Resolves the nodes' host names in the test's JVM, because gRPC clients are sent to a leader by
 * its name. A name contains the address at which clients reach that node.
 */
public final class HostNames extends InetAddressResolverProvider {
  private static final String DOMAIN = ".chaos.test";

  static String of(String address) {
    return address.replace('.', '-') + DOMAIN;
  }

  /** Writes these nodes' names to a hosts file, and returns the option that makes a JVM use it. */
  public static String jvmOption(List<ContainerNode> nodes, Path file) {
    HostsFile hosts = new HostsFile(file);
    nodes.forEach(node -> hosts.put(of(node.address()), node.address()));
    return "\"-Djdk.net.hosts.file=" + file + "\"";
  }

  @Override
  public String name() {
    return "chaos nodes";
  }

  @Override
  public InetAddressResolver get(Configuration configuration) {
    InetAddressResolver system = configuration.builtinResolver();
    return new InetAddressResolver() {
      @Override
      public Stream<InetAddress> lookupByName(String host, LookupPolicy policy)
          throws UnknownHostException {
        return host.endsWith(DOMAIN)
            ? Stream.of(InetAddress.ofLiteral(host.replace(DOMAIN, "").replace('-', '.')))
            : system.lookupByName(host, policy);
      }

      @Override
      public String lookupByAddress(byte[] address) throws UnknownHostException {
        return system.lookupByAddress(address);
      }
    };
  }
}
