package gossipkit.grading.core.base;

import tools.jackson.databind.json.JsonMapper;

/** The kit's Jackson mapper. */
public final class Json {

    /** Its defaults are those of the stored formats: properties in declared order, enums by name, no unknown keys. */
    public static final JsonMapper MAPPER =
            JsonMapper.builderWithJackson2Defaults().build();

    private Json() {}
}
