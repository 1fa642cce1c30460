package gossipkit.grading.core.search;

import gossipkit.grading.core.submission.Ungradable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Single uploads, without what lies beside them: whoever names a file means that file. */
final class FileTree implements SourceTree {

    /** Canvas writes {@code byronada_4711_99001_Gate.java}: the number before the file is that of the upload. */
    private static final Pattern UPLOAD_ID = Pattern.compile("_(\\d{1,18})_$");

    private final Map<String, Path> places;
    private final Map<String, FolderTree> folders = new HashMap<>();

    /**
     * @param name the subject's name
     * @param places where each is, by the name that its author gave it; an archive may have been unpacked to a folder
     */
    FileTree(String name, Map<String, Path> places) throws IOException {
        this.places = places;
        for (Map.Entry<String, Path> place : places.entrySet()) {
            if (Files.isDirectory(place.getValue())) {
                folders.put(place.getKey(), new FolderTree(name, place.getValue()));
            }
        }
    }

    @Override
    public List<String> files() throws IOException, Ungradable {
        List<String> files = new ArrayList<>();
        for (String upload : places.keySet()) {
            if (folders.containsKey(upload)) {
                folders.get(upload).files().forEach(path -> files.add(upload + "/" + path));
            } else {
                files.add(upload);
            }
        }
        return files.stream().sorted().toList();
    }

    @Override
    public byte[] read(String path, int bytesMax) throws IOException, Ungradable {
        int slash = path.indexOf('/');
        if (slash >= 0) {
            return folders.get(path.substring(0, slash)).read(path.substring(slash + 1), bytesMax);
        }
        return SourceTree.firstBytes(places.get(path), bytesMax);
    }

    @Override
    public boolean holdsUploads() {
        return true;
    }

    /** Of two uploads with one name, one is listed under its whole name: that ends in the name of the other. */
    @Override
    public OptionalLong uploadId(String file) {
        String downloaded = places.get(file).getFileName().toString();
        return Stream.concat(Stream.of(file), places.keySet().stream())
                .filter(downloaded::endsWith)
                .map(given -> UPLOAD_ID.matcher(downloaded.substring(0, downloaded.length() - given.length())))
                .filter(Matcher::find)
                .mapToLong(id -> Long.parseLong(id.group(1)))
                .findFirst();
    }
}
