package gossipkit.grading.endtoend.manual;

import static org.assertj.core.api.Assertions.assertThat;

import gossipkit.grading.core.fixtures.Checkout;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.commonmark.node.Code;
import org.commonmark.node.FencedCodeBlock;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A command on a page means the same in bash, zsh, PowerShell and cmd, or the text before it names its shell. */
class PastedCommandsTest {

    private static final Pattern COMMAND = Pattern.compile(
            "\\(.*kit .*|[A-Z_]+=\\S+ .*|((\\S*/)?kit|mvn|git|java|docker|unzip|ln|cd|source|export) .*");
    /** PowerShell splits {@code -Da.b} at the dot, and reads {@code @a} as a variable. */
    private static final Pattern WORD = Pattern.compile("\"[^\"$`|&<>^]*\"|(?!@|-[^-].*\\.)[\\w./:=+@,%-]+");

    private static final Pattern NAMES_A_SHELL = Pattern.compile("bash|zsh|PowerShell|Linux");

    @Test
    void eachCommandOfEachPageCanBePasted() throws IOException {
        List<String> found = new ArrayList<>();
        for (Path page : Pages.of(Checkout.KIT.root())) {
            misfits(Markdown.read(page)).forEach(command -> found.add(page + ": " + command));
        }

        assertThat(found).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "In bash:\n```\ngrading/kit doctor  # looks around\n```",
                "```sh\n# first\ngrading/kit doctor\n```",
                "```\ngrading/kit simulate swim --partition \"0|1@1s..2s\"\n```",
                "```\ngrading/kit grade 'my folder'\n```",
                "```\nmvn test \\\n  -q\n```",
                "```\nSEED=3 grading/kit grade\n```",
                "Run `mvn -Dmaven.test.skip package`."
            })
    void whatOneShellReadsDifferentlyIsFound(String page) {
        assertThat(misfits(Markdown.of(page))).hasSize(1);
    }

    private static List<String> misfits(Markdown page) {
        List<String> found = new ArrayList<>();
        for (FencedCodeBlock block : page.all(FencedCodeBlock.class)) {
            boolean named = block.getPrevious() != null
                    && NAMES_A_SHELL
                            .matcher(Markdown.textOf(block.getPrevious()))
                            .find();
            List<String> lines = block.getLiteral().lines().toList();
            if (block.getInfo().matches("|sh|bash") && lines.stream().anyMatch(COMMAND.asMatchPredicate())) {
                // On a Mac, zsh has no comments unless its user switches them on.
                lines.stream()
                        .filter(line -> line.matches("(.* )?#.*") || !named && isMisfit(line))
                        .forEach(found::add);
            }
        }
        page.all(Code.class).stream()
                .filter(code -> !NAMES_A_SHELL
                        .matcher(Markdown.textOf(code.getParent()))
                        .find())
                .map(code -> code.getLiteral().replaceAll("[\\[\\]]", ""))
                .filter(PastedCommandsTest::isMisfit)
                .forEach(found::add);
        return found;
    }

    private static boolean isMisfit(String line) {
        List<String> words = Pattern.compile("\"[^\"]*\"|\\S+")
                .matcher(line)
                .results()
                .map(word -> word.group())
                .toList();
        return COMMAND.matcher(line).matches()
                && (words.get(0).contains("=") || !words.stream().allMatch(WORD.asMatchPredicate()));
    }
}
