import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.File;
import java.lang.annotation.Annotation;
import java.lang.reflect.*;
import java.util.*;
import java.util.zip.*;

/** Prints, as JSON, what the broker on the class path has: its default settings, commands and admin routes. */
public class Facts {
  static final String PULSAR = "org.apache.pulsar.";
  /** The first part of the path, by the package of the class that answers it. */
  static final Map<String, String> ROOTS = Map.of(
      "broker.admin.v2", "/admin/v2", "broker.admin.v3", "/admin/v3", "broker.lookup.v2", "/lookup", "broker.rest", "/topics");

  public static void main(String[] args) throws Exception {
    System.out.println(new ObjectMapper().writeValueAsString(Map.of(
        "settings", settings(),
        "commands", Class.forName(PULSAR + "common.api.proto.BaseCommand$Type").getEnumConstants(),
        "routes", routes())));
  }

  static Map<String, String> settings() throws Exception {
    Class<?> type = Class.forName(PULSAR + "broker.ServiceConfiguration");
    Object defaults = type.getConstructor().newInstance();
    Map<String, String> settings = new TreeMap<>();
    for (Field field : type.getDeclaredFields()) {
      if (Modifier.isStatic(field.getModifiers())) continue;
      field.setAccessible(true);
      settings.put(field.getName(), text(field.get(defaults)));
    }
    return settings;
  }

  static String text(Object value) {
    if (value instanceof Optional<?> optional) return text(optional.orElse(null));
    if (value instanceof Collection<?> items) return String.join(",", items.stream().map(String::valueOf).toList());
    return value == null ? "" : value.toString();
  }

  static Set<String> routes() throws Exception {
    File jar = new File(Class.forName(PULSAR + "broker.PulsarService").getProtectionDomain().getCodeSource().getLocation().toURI());
    Set<String> routes = new TreeSet<>();
    try (ZipFile zip = new ZipFile(jar)) {
      for (ZipEntry entry : Collections.list(zip.entries())) {
        String name = entry.getName().replace('/', '.');
        for (var root : ROOTS.entrySet()) {
          if (!name.matches(PULSAR + root.getKey() + "\\.\\w+\\.class")) continue;
          addRoutes(routes, root.getValue(), Class.forName(name.replace(".class", ""), false, Facts.class.getClassLoader()));
        }
      }
    }
    return routes;
  }

  static void addRoutes(Set<String> routes, String root, Class<?> resource) throws Exception {
    if (pathOf(resource) == null) return;
    for (Method method : resource.getMethods()) {
      // A method without annotations has those of the method that it overrides.
      for (Class<?> owner = method.getDeclaringClass(); owner != null; owner = owner.getSuperclass()) {
        for (Method declared : owner.getDeclaredMethods()) {
          if (!declared.getName().equals(method.getName())) continue;
          for (Annotation annotation : declared.getAnnotations()) {
            String verb = annotation.annotationType().getSimpleName();
            if (!verb.matches("GET|PUT|POST|DELETE")) continue;
            String path = String.join("/", root, pathOf(resource), Objects.toString(pathOf(declared), ""));
            routes.add(verb + " " + path.replaceAll("/+", "/").replaceAll("/$", ""));
          }
        }
      }
    }
  }

  static String pathOf(AnnotatedElement element) throws Exception {
    for (Annotation annotation : element.getAnnotations()) {
      Class<?> type = annotation.annotationType();
      if (type.getSimpleName().equals("Path")) return (String) type.getMethod("value").invoke(annotation);
    }
    return null;
  }
}
