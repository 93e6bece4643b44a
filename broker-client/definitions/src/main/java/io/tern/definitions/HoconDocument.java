package io.tern.definitions;

import com.typesafe.config.ConfigException;
import com.typesafe.config.ConfigFactory;
import com.typesafe.config.ConfigList;
import com.typesafe.config.ConfigObject;
import com.typesafe.config.ConfigOrigin;
import com.typesafe.config.ConfigParseOptions;
import com.typesafe.config.ConfigResolveOptions;
import com.typesafe.config.ConfigSyntax;
import com.typesafe.config.ConfigValue;
import com.typesafe.config.ConfigValueFactory;
import io.tern.definitions.Element.Content;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/** Reads HOCON, which includes JSON with comments. For {@link ConfigurationFile}. */
final class HoconDocument {
  private static final String KEY = "value";

  /** The parser does not keep the order of keys. */
  private static final Comparator<Map.Entry<String, ConfigValue>> BY_LINE =
      Comparator.<Map.Entry<String, ConfigValue>>comparingInt(
              each -> each.getValue().origin().lineNumber())
          .thenComparing(Map.Entry::getKey);

  private final Expansion expansion = new Expansion();

  private HoconDocument() {}

  /**
   * @param folder where the files are that the text includes
   * @throws IllegalArgumentException with the line, if the text is not HOCON
   */
  static Element read(String text, Path folder) {
    try {
      ConfigObject root =
          ConfigFactory.parseString(
                  text,
                  ConfigParseOptions.defaults()
                      .setSyntax(ConfigSyntax.CONF)
                      .setOriginDescription("line")
                      .setIncluder(new FileIncludes(folder)))
              .resolve(ConfigResolveOptions.defaults().setAllowUnresolved(true))
              .root();
      return new HoconDocument().element("the file", root, 0);
    } catch (ConfigException mistake) {
      throw new IllegalArgumentException(
          String.valueOf(mistake.getMessage()).replaceFirst("^line: (?=\\d+:)", "line "), mistake);
    } catch (StackOverflowError deep) {
      throw new IllegalArgumentException("it is nested too deeply", deep);
    }
  }

  /** A duration such as "10 seconds". A number alone means milliseconds. */
  static long seconds(Element duration) {
    try {
      return ConfigValueFactory.fromAnyRef(duration.text().toLowerCase(Locale.ROOT))
          .atKey(KEY)
          .getDuration(KEY, TimeUnit.SECONDS);
    } catch (ConfigException _) {
      throw duration.mistake(
          "%s must be a duration such as 10 seconds, not \"%s\""
              .formatted(duration.name(), duration.text()));
    }
  }

  private Element element(String name, ConfigValue value, int depth) {
    String place = place(value.origin());
    Expansion.checkDepth(place, depth);
    Content content;
    try {
      content = content(name, value, depth);
    } catch (ConfigException.NotResolved _) {
      content = new Element.Unknown(name + " has a substitution that is not defined");
    }
    int length = content instanceof Element.Text text ? text.text().length() : 0;
    expansion.countValue(place, name.length() + length);
    return new Element(name, place, content);
  }

  private Content content(String name, ConfigValue value, int depth) {
    return switch (value.valueType()) {
      case NULL -> new Element.Absent();
      case STRING -> new Element.Text(String.valueOf(value.unwrapped()), false);
      case NUMBER, BOOLEAN -> YamlDocument.unquoted(value.atKey(KEY).getString(KEY));
      case LIST ->
          new Element.Items(
              ((ConfigList) value).stream().map(each -> element(name, each, depth + 1)).toList());
      case OBJECT -> {
        Map<String, Element> fields = new LinkedHashMap<>();
        for (var each : ((ConfigObject) value).entrySet().stream().sorted(BY_LINE).toList()) {
          fields.put(each.getKey(), element(each.getKey(), each.getValue(), depth + 1));
        }
        yield new Element.Fields(fields);
      }
    };
  }

  private static String place(ConfigOrigin origin) {
    String line = "line " + Math.max(1, origin.lineNumber());
    return origin.filename() == null ? line : line + " of " + origin.filename();
  }
}
