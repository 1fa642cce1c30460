package gossipkit.exercise.seal;

import gossipkit.net.*;
import gossipkit.seal.*;
import java.io.*;
import java.time.*;
import java.util.*;

public class Gate implements Seal {
    Keyring keys;
    SealConfig config;
    InstantSource clock;
    long counter;
    HashMap<String, ArrayList<Long>> numbers = new HashMap<>();
    HashMap<String, Double> tokens = new HashMap<>();
    HashMap<String, Long> lastTime = new HashMap<>();
    public static String TOTAL = "TOTAL";

    public Gate(Keyring keys, SealConfig config, InstantSource clock) {
        if (keys == null || config == null || clock == null) throw new NullPointerException();
        this.keys = keys;
        this.config = config;
        this.clock = clock;
        counter = clock.instant().toEpochMilli();
    }

    void addNumber(ArrayList<Byte> list, long x, int size) {
        for (int i = size - 1; i >= 0; i--) list.add((byte) ((x >> (8 * i)) & 0xFF));
    }

    void addBytes(ArrayList<Byte> list, byte[] b) {
        addNumber(list, b.length, 4);
        for (int i = 0; i < b.length; i++) list.add(b[i]);
    }

    Bytes makeBytes(String origin, long number, long time, Bytes payload) {
        ArrayList<Byte> list = new ArrayList<>();
        try {
            addBytes(list, config.cluster().getBytes("UTF-8"));
            addBytes(list, origin.getBytes("UTF-8"));
        } catch (UnsupportedEncodingException e) {
            System.out.println("Something went wrong: " + e.getMessage());
            e.printStackTrace();
        }
        addNumber(list, number, 8);
        addNumber(list, time, 8);
        addBytes(list, payload.toArray());
        byte result[] = new byte[list.size()];
        for (int i = 0; i < result.length; i++) result[i] = list.get(i).byteValue();
        return Bytes.of(result);
    }

    public Sealed seal(Bytes payload) {
        if (payload == null) throw new NullPointerException();
        counter = counter + 1;
        long now = clock.millis();
        return new Sealed(keys.self(), counter, now, payload, keys.sign(makeBytes(keys.self(), counter, now, payload)));
    }

    double refill(String who, int rate) {
        long now = clock.millis();
        double t = rate;
        if (tokens.containsKey(who)) t = Math.min(rate, tokens.get(who) + (now - lastTime.get(who)) * (double) rate / 1000.0);
        t = Math.round(t * 1000) / 1000.0; // no 0.99999
        tokens.put(who, t);
        lastTime.put(who, now);
        return t;
    }

    public Verdict admit(Address from, Sealed message) {
        String who = from.host() + ":" + from.port();
        String origin = message.origin();
        if (keys.members().contains(origin) == false) return Verdict.STRANGER;
        if (Math.abs(message.timeMillis() - clock.millis()) > config.maxAge().toMillis()) return Verdict.STALE;
        if (origin.equals(keys.self())) return Verdict.REPLAYED;
        if (numbers.get(origin) == null) numbers.put(origin, new ArrayList<Long>());
        ArrayList<Long> list = numbers.get(origin);
        if (list.contains(message.number())) return Verdict.REPLAYED;
        if (list.size() > 0 && Collections.max(list) - message.number() >= config.window()) return Verdict.REPLAYED;
        double a = refill(who, config.peerRate()), b = refill(TOTAL, config.totalRate());
        if (a < 1 || b < 1) return Verdict.TOO_MUCH;
        tokens.put(who, a - 1);
        tokens.put(TOTAL, b - 1);
        if (!keys.verify(origin, makeBytes(origin, message.number(), message.timeMillis(), message.payload()), message.signature())) return Verdict.FORGED;
        list.add(message.number());
        Collections.sort(list);
        while (list.get(list.size() - 1) - list.get(0) >= config.window()) list.remove(0);
        return Verdict.ACCEPTED;
    }
}
