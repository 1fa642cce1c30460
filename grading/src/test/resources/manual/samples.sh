# Writes the files that the recipes of the manual take for granted. KIT_FOLDER is the unpacked zip.
mkdir -p bank bank-starter term
cat > bank/Account.java <<'END'
public class Account {
    public static int withdraw(int balance, int amount) {
        return amount > balance ? balance : balance - amount;
    }
}
END
sed 's/return .*/return 0;/' bank/Account.java > bank-starter/Account.java
cat > bank/AccountTest.java <<'END'
import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.api.Test;

class AccountTest {
    @Test
    void withdraws() {
        assertEquals(7, Account.withdraw(10, 3));
    }
}
END
sed 's/AccountTest/OverdraftTest/; s/10, 3/7, 8/' bank/AccountTest.java > bank/OverdraftTest.java

cd term
# RecipesIT inserts the commands at the top of its index, which also set $correct.
@submissions@
for folder in teams/otters last-year/cbabbage; do
    mkdir -p "$folder"
    cp "$correct" "$folder"
done
sed -n '/^package gossipkit.exercise.versions;/,/^}/p' "$KIT_FOLDER/exercise/versions/README.md" \
    > submissions/abyron/VersionedRegisterTest.java
mkdir clones

commit() {
    cp "$1" clones/ghopper
    git -C clones/ghopper add .
    GIT_AUTHOR_DATE="$2" GIT_COMMITTER_DATE="$2" git -C clones/ghopper \
        -c user.name=Grace -c user.email=grace@uni.example -c commit.gpgsign=false commit -qm Work
}
git init -q clones/ghopper
commit submissions/ghopper/VersionedRegister.java 2027-03-01T12:00:00Z
commit "$correct" 2027-03-02T12:00:00Z

git clone -q --bare clones/ghopper hosted/ds-versions-ghopper.git
git init -q --bare hosted/ds-versions-abyron.git
git --git-dir=hosted/ds-versions-abyron.git --work-tree=submissions/abyron add VersionedRegister.java
git --git-dir=hosted/ds-versions-abyron.git --work-tree=submissions/abyron \
    -c user.name=Ada -c user.email=ada@uni.example -c commit.gpgsign=false commit -qm Work

# With these cached grades, most recipes run no check.
kit course new course
kit batch submissions --lab versions --course course
for results in clones-grades teams-grades; do
    mkdir "$results"
    cp -r submissions-grades/kept "$results"
done
