package gossipkit.exercise.rumour;


enum Temperature { HOT, COLD }
