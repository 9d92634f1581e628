"""Echo with extinction: each initiator starts a wave, and higher waves extinguish lower ones."""
from conclave import Node, on_message


class Echo(Node):
    def on_start(self, saved):
        self.role = "follower"
        self.wave = None
        self.parent = None
        if not self.is_initiator:
            return
        self.role = "candidate"
        self.join(self.id, None)
        if not self.neighbors:
            self.announce(self.id)

    @on_message("WAVE")
    def on_wave(self, sender, wave):
        if self.wave is None or wave > self.wave:
            self.role = "follower"
            self.join(wave, sender)
        if wave == self.wave:
            self.count()

    @on_message("ECHO")
    def on_echo(self, sender, wave):
        if wave == self.wave:
            self.children.append(sender)
            self.count()

    @on_message("LEADER")
    def on_leader(self, sender, leader):
        self.announce(leader)

    def join(self, wave, parent):
        self.wave = wave
        self.parent = parent
        self.heard = 0
        self.children = []
        for neighbor in self.neighbors:
            if neighbor != parent:
                self.send(neighbor, "WAVE", wave=wave)

    def count(self):
        """Each neighbor sends one message of a wave: an ECHO if it is a child, and else a WAVE."""
        self.heard += 1
        if self.heard < len(self.neighbors):
            return
        if self.parent is None:
            self.announce(self.id)
        else:
            self.send(self.parent, "ECHO", wave=self.wave)

    def announce(self, leader):
        self.leader = leader
        self.role = "leader" if leader == self.id else "follower"
        for child in self.children:
            self.send(child, "LEADER", leader=leader)
