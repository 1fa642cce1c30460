package gossipkit.exercise.swim;

import java.io.Serializable;
import java.util.LinkedList;
import gossipkit.swim.MemberId;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

final class NewsQueue {

    private record News(MemberId about, int sent) {}

    private static final Comparator<News> ORDER =
            new LeastSentFirst();

    private final List<News> waiting = new LinkedList<>();

    void announce(MemberId about) {
        drop(about);
        waiting.add(new News(about, 0));
    }

    void drop(MemberId about) {
        waiting.removeIf(news -> news.about().equals(about));
    }

    boolean isEmpty(int limit) {
        retire(limit);
        return waiting.isEmpty();
    }

    List<MemberId> load(List<MemberId> compulsory, List<MemberId> preferred, int room, int limit) {
        retire(limit);
        waiting.sort(ORDER);
        List<MemberId> wished = new ArrayList<>(compulsory);
        for (MemberId about : preferred) {
            if (waits(about)) {
                wished.add(about);
            }
        }
        for (News news : waiting) {
            wished.add(news.about());
        }
        List<MemberId> loaded = wished.stream().distinct().limit(room).toList();
        spend(loaded, limit);
        return loaded;
    }

    void spend(List<MemberId> carried, int limit) {
        waiting.replaceAll(news -> carried.contains(news.about()) ? new News(news.about(), news.sent() + 1) : news);
        retire(limit);
    }

    private boolean waits(MemberId about) {
        return waiting.stream().anyMatch(news -> news.about().equals(about));
    }

    private void retire(int limit) {
        waiting.removeIf(news -> news.sent() >= limit);
    }

    private static final class LeastSentFirst implements Comparator<News>, Serializable {
        private static final long serialVersionUID = 1L;

        @Override
        public int compare(News a, News b) {
            return a.sent() != b.sent() ? Integer.compare(a.sent(), b.sent()) : b.about().compareTo(a.about());
        }
    }
}
