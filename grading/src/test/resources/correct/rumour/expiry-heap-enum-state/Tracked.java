package gossipkit.exercise.rumour;

import gossipkit.rumour.Rumour;

class Tracked {
    private final Rumour rumour;
    private Temperature temperature = Temperature.HOT;
    private int strikes;

    Tracked(Rumour rumour) { this.rumour = rumour; }
    public Rumour getRumour() { return rumour; }
    public Temperature getTemperature() { return temperature; }

    void strike(int limit) {
        switch (temperature) {
            case HOT -> { if (++strikes >= limit) temperature = Temperature.COLD; }
            case COLD -> { }
        }
    }

    @Override public String toString() { return "Tracked{" + "rumour=" + rumour + ", temperature=" + temperature + '}'; }
}
