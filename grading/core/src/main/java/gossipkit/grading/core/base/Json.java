package gossipkit.grading.core.base;

import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.datatype.jdk8.Jdk8Module;

/** The kit's Jackson mapper. */
public final class Json {

    /** Shared, so never configure it: for other settings, derive a reader, a writer or a copy. */
    public static final JsonMapper MAPPER =
            JsonMapper.builder().addModule(new Jdk8Module()).build();

    private Json() {}
}
