package io.tern.chaos.container;

import java.net.InetAddress;
import java.net.UnknownHostException;
import java.net.spi.InetAddressResolver;
import java.net.spi.InetAddressResolverProvider;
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
