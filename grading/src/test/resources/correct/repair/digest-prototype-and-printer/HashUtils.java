package gossipkit.exercise.repair;

import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;

public final class HashUtils {
	public static final String[] DIGITS = "0 1 2 3 4 5 6 7 8 9 a b c d e f".split(" ");
	/** Never updated, only cloned. */
	private static final MessageDigest PROTOTYPE;

	static {
		try {
			PROTOTYPE = MessageDigest.getInstance("SHA-256");
		} catch (NoSuchAlgorithmException e) {
			throw new ExceptionInInitializerError(e);
		}
	}

	private HashUtils() {}

	public static String sha256Hex(byte[] data) {
		try {
			StringBuilder sb = new StringBuilder(64);
			for (byte b : ((MessageDigest) PROTOTYPE.clone()).digest(data)) sb.append(DIGITS[b >> 4 & 15]).append(DIGITS[b & 15]);
			return sb.toString();
		} catch (CloneNotSupportedException e) {
			throw new RuntimeException(e);
		}
	}
}
