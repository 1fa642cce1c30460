package gossipkit.grading.gradebook.platform;

import gossipkit.grading.gradebook.table.NormalizedWords;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Recognises the account that Canvas adds to a course when a teacher opens "Student View". */
final class CanvasTestStudent {

    /** Canvas names the account in the language of that teacher. These are the names in all its locale files. */
    private static final Set<List<String>> NAMES =
            """
            Estudiante de prueba
            Mac Léinn Tástála
            Myfyriwr Prawf
            Pelajar Percubaan
            Prova l'estudiant
            Prófa nemanda
            Prøveelev
            Prøvestuderende
            Quiz Elev
            Quiz Student
            Sinh Viên Làm Bài Thi
            Siswa Tes
            Studente di test
            Test Student
            Test Öğrenci
            Testar aluno
            Testcursist
            Teste Elèv
            Testelev
            Testiopiskelija
            Testni študent
            Teststudent
            Teststudierende*r
            Testuj uczestnika
            Teszthallgató
            Whakamātau Ākonga
            Étudiant test
            Τεστ Μαθητής
            Тестовий студент
            Тестовый студент
            Թեստավորվող ունկնդիր
            בחינת התלמיד
            اختبار الطالب
            دانشجوی آزمایشی
            परीक्षण छात्र
            ทดสอบผู้เรียน
            テスト用受講生
            测验学生
            測試學生
            테스트 학생
            """.lines().map(CanvasTestStudent::sortedWords).collect(Collectors.toUnmodifiableSet());

    /** Canvas makes the login from a SHA-1 hash, so that nobody types it by accident. */
    private static final Pattern LOGIN = Pattern.compile("\\p{XDigit}{40}");

    private CanvasTestStudent() {}

    /** Both must fit: a learner may have such a name, and a single sign-on may give everybody such a login. */
    static boolean is(String name, String login) {
        return LOGIN.matcher(login).matches() && NAMES.contains(sortedWords(name));
    }

    /** The export has "Student, Test" for "Test Student". */
    private static List<String> sortedWords(String name) {
        return NormalizedWords.of(name).stream().sorted().toList();
    }
}
