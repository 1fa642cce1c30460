package post;

@org.junit.runner.RunWith(org.junit.runners.Suite.class)
@org.junit.runners.Suite.SuiteClasses({TheoriesTest.class, ThreeTest.class})
public class AllTests {}
