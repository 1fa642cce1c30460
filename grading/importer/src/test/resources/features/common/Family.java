package post;

import static org.junit.jupiter.api.Assertions.*;
import static post.Weights.check;

import java.util.*;
import java.util.stream.*;
import org.junit.jupiter.api.*;
import org.junit.jupiter.api.extension.*;
import org.junit.jupiter.params.*;
import org.junit.jupiter.params.aggregator.*;
import org.junit.jupiter.params.converter.*;
import org.junit.jupiter.params.provider.*;

abstract class Family {
    abstract int kilos();

    @Test void ofabstract() { check(kilos()); }

    static class Heavy extends Family {
        int kilos() { return 3; }
    }
}
