package gossipkit.grading.instructor.importing;

import com.github.javaparser.JavaParser;
import com.github.javaparser.ParserConfiguration;
import com.github.javaparser.Position;
import com.github.javaparser.ast.CompilationUnit;
import com.github.javaparser.ast.Node;
import com.github.javaparser.ast.body.AnnotationDeclaration;
import com.github.javaparser.ast.body.BodyDeclaration;
import com.github.javaparser.ast.body.ClassOrInterfaceDeclaration;
import com.github.javaparser.ast.body.ConstructorDeclaration;
import com.github.javaparser.ast.body.EnumDeclaration;
import com.github.javaparser.ast.body.TypeDeclaration;
import com.github.javaparser.ast.expr.Name;
import com.github.javaparser.ast.expr.SimpleName;
import com.github.javaparser.ast.nodeTypes.NodeWithModifiers;
import gossipkit.grading.core.base.UsageError;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** A source file with its syntax tree. It is changed by edits of its text, so all else stays as its author wrote it. */
record JavaText(String text, CompilationUnit unit) {

    /** The characters from {@code start} up to {@code end} are replaced. */
    record Edit(int start, int end, String replacement) {}

    /** @param file its name, for the error */
    static JavaText parse(String file, String text) {
        ParserConfiguration java17 = new ParserConfiguration().setLanguageLevel(ParserConfiguration.LanguageLevel.RAW);
        String plain = text.replace("\r\n", "\n").replace('\r', '\n');
        var parsed = new JavaParser(java17).parse(plain);
        if (!parsed.isSuccessful()) {
            throw new UsageError(file + " cannot be read as Java 17: "
                    + parsed.getProblem(0)
                            .getVerboseMessage()
                            .lines()
                            .findFirst()
                            .orElse(""));
        }
        return new JavaText(plain, parsed.getResult().orElseThrow());
    }

    int start(Node node) {
        return index(node.getBegin().orElseThrow());
    }

    int end(Node node) {
        return index(node.getEnd().orElseThrow()) + 1;
    }

    private int index(Position position) {
        int lineStart = 0;
        for (int line = 1; line < position.line; line++) {
            lineStart = text.indexOf('\n', lineStart) + 1;
        }
        return lineStart + position.column - 1;
    }

    String textOf(Node node) {
        return text.substring(start(node), end(node));
    }

    /** The text after those edits, which do not overlap. */
    String with(List<Edit> edits) {
        StringBuilder edited = new StringBuilder(text);
        edits.stream()
                .sorted(Comparator.comparingInt(Edit::start).reversed())
                .forEach(edit -> edited.replace(edit.start(), edit.end(), edit.replacement()));
        return edited.toString();
    }

    /** The names that its code uses; comments and strings do not count. */
    Set<String> words() {
        Set<String> words = new HashSet<>();
        unit.findAll(SimpleName.class).forEach(name -> words.add(name.getIdentifier()));
        unit.findAll(Name.class).forEach(name -> words.add(name.getIdentifier()));
        return words;
    }

    /** The text with all that is not private made public: the lab has several packages where the exercise had one. */
    String madePublic() {
        List<Edit> edits = new ArrayList<>();
        for (BodyDeclaration<?> member : unit.findAll(BodyDeclaration.class)) {
            if (member instanceof NodeWithModifiers<?> declared
                    && mayBePublic(member)
                    && !isPublicOrPrivate(declared)) {
                edits.add(declared.getModifiers().stream()
                        .filter(word -> textOf(word).equals("protected"))
                        .findFirst()
                        .map(word -> new Edit(start(word), end(word), "public"))
                        .orElseGet(() -> new Edit(afterAnnotations(member), afterAnnotations(member), "public ")));
            }
        }
        return with(edits);
    }

    private boolean isPublicOrPrivate(NodeWithModifiers<?> member) {
        return member.getModifiers().stream().anyMatch(word -> textOf(word).matches("public|private"));
    }

    private static boolean mayBePublic(Node member) {
        Node parent = member.getParentNode().orElseThrow();
        boolean isPublicAnyway = parent instanceof AnnotationDeclaration
                || parent instanceof ClassOrInterfaceDeclaration type && type.isInterface();
        return parent instanceof CompilationUnit
                || parent instanceof TypeDeclaration
                        && !isPublicAnyway
                        && !(parent instanceof EnumDeclaration && member instanceof ConstructorDeclaration);
    }

    private int afterAnnotations(BodyDeclaration<?> member) {
        int index = member.getAnnotations().getLast().map(this::end).orElse(start(member));
        while (Character.isWhitespace(text.charAt(index))) {
            index++;
        }
        return index;
    }
}
