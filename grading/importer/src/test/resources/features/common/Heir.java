package post;

class Heir extends Groups {}
