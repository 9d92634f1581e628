# Every node runs this program. A node reports its leader by setting self.leader.
# This version only greets the other nodes, so it never elects a leader.
from conclave import Node, on_message, on_timer


class MyNode(Node):
    # Runs at the start, and again after a restart. Set the node's variables here.
    def on_start(self, saved):
        self.leader = None
        self.broadcast("HELLO", greeting="Hello")
        self.set_timer("decide", 100)

    # One handler for each message type. It gets the sender, and then the message's fields.
    @on_message("HELLO")
    def on_hello(self, sender, greeting):
        print(greeting, "from", sender)

    # One handler for each timer.
    @on_timer("decide")
    def decide(self):
        pass  # Choose a leader here.
