package gossipkit.grading.core.result;

import static org.assertj.core.api.Assertions.assertThat;

import gossipkit.tests.swim.history.Move;
import java.lang.reflect.Method;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tokens hold the moves of swim's histories: as rows in earlier releases, and by name today. */
class SwimMovesTest {

    private interface Check {
        void anyHistory(List<Move> history);
    }

    private static final Method CHECK = Check.class.getDeclaredMethods()[0];

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            ["SETTING",0,4,2]                  | ["Setting","FANOUT",2]
            ["CLAIM",5,1,1]                    | ["Claim",5,"SUSPECT",[true,1]]
            ["CLAIM",2,0,5]                    | ["Claim",2,"ALIVE",[false,10]]
            ["CLAIM",2,0,22]                   | ["Claim",2,"ALIVE",[false,7777777]]
            ["CLAIMS",10,2,66]                 | ["ClaimMany",10,66,"DEAD"]
            ["EARLIER_LIFE",3,0,3]             | ["EarlierLife","OTHER_ADDRESS","ALIVE",[true,-1]]
            ["GOSSIP",2,1,0]                   | ["Gossip",[2,true]]
            ["SYNC",2,0,0]                     | ["Sync",[2,false]]
            ["SYNC_REQUEST",3,0,0]             | ["SyncRequest",[3,false]]
            ["PING",7,0,1]                     | ["Ping",[7,false],[true,0]]
            ["PING_REQ",3,1,0]                 | ["PingReq",[3,false],1,[false,7]]
            ["PING_REQ_FROM_ELSEWHERE",3,4,14] | ["PingReq",[3,true],4,[false,127]]
            ["PING_REQS",2,3,9]                | ["PingReqs",2,3,9]
            ["ACK",0,2,1]                      | ["Ack",0,2,"OTHER_MEMBER"]
            ["ACKS",0,0,0]                     | ["AllAcks"]
            ["DUPLICATE",0,0,0]                | ["Duplicate"]
            ["TICKS",0,1,2]                    | ["Ticks",2,true]
            ["DRAIN",0,0,3]                    | ["Drain",3]
            ["WAIT",0,0,4]                     | ["Wait","PERIOD"]
            ["STALL",0,0,6]                    | ["Stall",6]
            ["STALE_TIMER",0,2,3]              | ["StaleTimer",2,"EMPTY"]
            ["UPDATE",0,1,4]                   | ["Update","ZONE","BULK"]
            ["UPDATES",0,0,130]                | ["Updates",130]
            ["BOOTSTRAP",2,1,4]                | ["Bootstrap",2,true,4]
            ["LEAVE",0,0,0]                    | ["Leave"]
            ["QUERY",9,0,0]                    | ["Query",9]
            ["NULL",0,0,7]                     | ["PassNull","VALUE"]
            """)
    void aRowIsTheSameMoveAsItsNamedForm(String row, String named) {
        List<Object> arguments = SampleJson.read("[[" + row + "]]", CHECK);

        assertThat(SampleJson.write(arguments)).isEqualTo("[[" + named + "]]");
        assertThat(SampleJson.read("[[" + named + "]]", CHECK)).isEqualTo(arguments);
    }
}
