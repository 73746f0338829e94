package network.wcn.wire.json;

import java.lang.reflect.Constructor;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.RecordComponent;
import java.util.Arrays;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import network.wcn.wire.MalformedMessageException;
import org.jspecify.annotations.Nullable;

/**
 * Reads and writes the Java records of one class as JSON objects, with a field for each component,
 * in order. A component that the message leaves out gets a fixed value.
 */
final class JsonRecord<T> implements JsonType<T> {
  private final String name;
  private final Class<T> type;

  /** One entry per record component, including those that the JSON omits. */
  private final List<Field> fields;

  /** The fields that appear in the JSON. */
  private final List<Field> serializedFields;

  private final RecordComponent[] components;
  private final Constructor<T> constructor;

  /** The JSON name and type of a component, or its fixed value if the JSON omits it. */
  record Field(String name, JsonType<?> type, Optional<Object> fixedValue) {}

  JsonRecord(Class<T> type, Field... fields) {
    this(type.getSimpleName(), type, fields);
  }

  /**
   * Describes a record class with an explicit variant name.
   *
   * @param name the variant's name in {@link JsonType#oneOf}
   */
  JsonRecord(String name, Class<T> type, Field... fields) {
    this.name = name;
    this.type = type;
    this.fields = List.of(fields);
    this.serializedFields =
        this.fields.stream().filter(field -> field.fixedValue.isEmpty()).toList();
    this.components = type.getRecordComponents();
    if (fields.length != components.length) {
      throw new IllegalArgumentException(type + " has another number of components");
    }
    Class<?>[] types =
        Arrays.stream(components).map(RecordComponent::getType).toArray(Class<?>[]::new);
    try {
      this.constructor = type.getDeclaredConstructor(types);
    } catch (NoSuchMethodException e) {
      throw new IllegalStateException("the record has no canonical constructor", e);
    }
  }

  static Field field(String name, JsonType<?> type) {
    return new Field(name, type, Optional.empty());
  }

  /** Returns a component that the JSON omits, and that always decodes as {@code value}. */
  static Field omitted(Object value) {
    return new Field("", JsonType.unit(value), Optional.of(value));
  }

  String name() {
    return name;
  }

  @Override
  public T read(JsonReader json) {
    Iterator<@Nullable Object> values = Arrays.asList(json.struct(serializedFields)).iterator();
    try {
      return constructor.newInstance(
          fields.stream().map(field -> field.fixedValue.orElseGet(values::next)).toArray());
    } catch (InvocationTargetException refused) {
      throw new MalformedMessageException(
          "no " + name + ": " + refused.getTargetException().getMessage(), refused);
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException(type + " does not fit its JSON", e);
    }
  }

  @Override
  public void write(JsonWriter json, T value) {
    writeRecord(json, value);
  }

  void writeRecord(JsonWriter json, Object value) {
    json.object(object -> {
      for (int i = 0; i < components.length; i++) {
        Field field = fields.get(i);
        if (field.fixedValue.isEmpty()) {
          writeField(object.name(field.name()), field.type(), valueOf(components[i], value));
        }
      }
    });
  }

  private static Object valueOf(RecordComponent component, Object value) {
    try {
      return component.getAccessor().invoke(value);
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException(component + " cannot be read", e);
    }
  }

  @SuppressWarnings("unchecked") // Each Field is trusted to match its component's type.
  private static <V> void writeField(JsonWriter json, JsonType<V> type, Object value) {
    type.write(json, (V) value);
  }
}
