package gossipkit.grading.core.sandbox;

import gossipkit.grading.core.base.CodeSources;
import gossipkit.grading.core.base.GraderFault;
import gossipkit.grading.core.lab.Labs;
import gossipkit.grading.remote.host.Host;
import gossipkit.grading.remote.host.fields.FieldWatch;
import gossipkit.grading.remote.host.jdk.MemberJvm;
import gossipkit.grading.remote.wire.Frames;
import gossipkit.net.Bytes;
import gossipkit.tests.purity.jdk.ConcurrentTreeMap;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.jar.JarOutputStream;
import java.util.zip.ZipEntry;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.commons.ClassRemapper;
import org.objectweb.asm.signature.SignatureReader;
import org.objectweb.asm.tree.ClassNode;

/** All that a submission's process gets to see of the kit: a jar with the vocabulary and the host. */
final class HostJar {

    private HostJar() {}

    /**
     * Writes it.
     *
     * @throws GraderFault if it cannot be written
     */
    static void write(Path file) {
        try (OutputStream bytes = Files.newOutputStream(file);
                JarOutputStream jar = new JarOutputStream(bytes)) {
            addHost(jar);
        } catch (IOException e) {
            throw new GraderFault("the host of submissions cannot be prepared: " + e.getMessage(), e);
        }
    }

    /** Adds all that a host needs. */
    static void addHost(JarOutputStream jar) throws IOException {
        addVocabularies(jar);
        add(jar, Host.class);
        add(jar, Frames.class);

        add(jar, MemberJvm.class);
        add(jar, FieldWatch.class);
        add(jar, ConcurrentTreeMap.class);
        add(jar, ClassReader.class);
        add(jar, ClassRemapper.class);
        add(jar, ClassNode.class);
        add(jar, SignatureReader.class);
    }

    /** Adds the vocabularies of all labs and what they share, but neither the simulator nor what learners write, which lie beside them. */
    private static void addVocabularies(JarOutputStream jar) throws IOException {
        for (Class<?> api :
                Labs.all().stream().flatMap(lab -> lab.api().stream()).toList()) {
            add(jar, api);
        }
        add(jar, Bytes.class);
    }

    /** Adds all classes of that one's package. */
    static void add(JarOutputStream jar, Class<?> one) throws IOException {
        for (Map.Entry<String, byte[]> type : CodeSources.packageOf(one).entrySet()) {
            add(jar, type.getKey(), type.getValue());
        }
    }

    /** Adds a class. */
    static void add(JarOutputStream jar, String name, byte[] bytes) throws IOException {
        jar.putNextEntry(new ZipEntry(name.replace('.', '/') + ".class"));
        jar.write(bytes);
        jar.closeEntry();
    }
}
