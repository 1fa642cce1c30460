package gossipkit.grading.core.compiler;

import gossipkit.grading.core.submission.CompiledSubject;
import gossipkit.grading.core.submission.SubjectSources;
import gossipkit.grading.core.submission.Ungradable;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import javax.tools.ToolProvider;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.tree.ClassNode;

/**
 * Compiles many small edits of one trusted subject, such as its mutants. Only the edited files are compiled. That is
 * enough if they declare the same members and constants as before, since the other files depend on nothing else.
 */
public final class IncrementalCompiler {

    private final Javac javac = new Javac(ToolProvider.getSystemJavaCompiler(), "-g", "-parameters");
    private final SubjectSources original;
    private final CompiledSubject compiled;
    private final Map<String, String> fileOfClass = new HashMap<>();

    private IncrementalCompiler(SubjectSources original) throws Ungradable {
        this.original = original;
        this.compiled = new SubjectCompiler().compile(original);
        compiled.classes().keySet().forEach(name -> fileOfClass.put(name, compiled.fileOf(name)));
    }

    /** Empty for a lab whose tests are compiled against each subject. */
    public static Optional<IncrementalCompiler> of(SubjectSources original) throws Ungradable {
        return LabKind.of(original.lab()) instanceof BuiltInLabKind
                ? Optional.of(new IncrementalCompiler(original))
                : Optional.empty();
    }

    /**
     * Compiles an edited copy, without the gate. Empty if the edit needs a full compilation.
     *
     * @param edited may lack files that its other files do not use, such as those of a bonus
     */
    public Optional<CompiledSubject> compile(SubjectSources edited) {
        SortedMap<String, String> changed = new TreeMap<>(edited.files());
        changed.entrySet().removeAll(original.files().entrySet());
        SortedMap<String, byte[]> classes = classesIn(edited.files().keySet());
        SortedMap<String, byte[]> outdated = classesIn(changed.keySet());
        classes.keySet().removeAll(outdated.keySet());
        try {
            SortedMap<String, byte[]> recompiled = javac.compile(
                    new SubjectSources(edited.name(), edited.lab(), changed),
                    files -> MemoryFiles.vocabularyOnly(files, edited.lab()).providing(classes),
                    units -> {},
                    new CompilerMessages(SubjectCompiler.AVAILABLE, edited.lab()));
            classes.putAll(recompiled);
            return declarations(recompiled).equals(declarations(outdated))
                    ? Optional.of(new CompiledSubject(edited.name(), edited.lab(), compiled.packageName(), classes))
                    : Optional.empty();
        } catch (Ungradable leftToAWholeCompilation) {
            return Optional.empty();
        }
    }

    private SortedMap<String, byte[]> classesIn(Set<String> files) {
        SortedMap<String, byte[]> classes = new TreeMap<>(compiled.classes());
        classes.keySet().removeIf(name -> !files.contains(fileOfClass.get(name)));
        return classes;
    }

    /** The class files without code and private members. */
    private static List<ByteBuffer> declarations(SortedMap<String, byte[]> classes) {
        List<ByteBuffer> declarations = new ArrayList<>();
        for (byte[] classFile : classes.values()) {
            ClassNode type = new ClassNode();
            new ClassReader(classFile).accept(type, ClassReader.SKIP_CODE);
            type.methods.removeIf(method -> (method.access & Opcodes.ACC_PRIVATE) != 0);
            type.fields.removeIf(field -> (field.access & Opcodes.ACC_PRIVATE) != 0);
            type.innerClasses.removeIf(inner -> !classes.containsKey(inner.name.replace('/', '.')));
            ClassWriter writer = new ClassWriter(0);
            type.accept(writer);
            declarations.add(ByteBuffer.wrap(writer.toByteArray()));
        }
        return declarations;
    }
}
