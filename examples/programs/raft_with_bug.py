"""Raft's leader election with one bug. Find it with the tests of the Raft assignment."""
from enum import Enum

from conclave import Node, on_message, on_timer


class Role(Enum):
    FOLLOWER = "follower"
    CANDIDATE = "candidate"
    LEADER = "leader"


class Raft(Node):
    properties = ["oneLeaderPerTerm"]
    heartbeats = ["Heartbeat"]

    def on_start(self, saved):
        self.term = saved["term"] if saved else 0
        self.voted_for = saved.get("voted_for") if saved else None
        self.role = Role.FOLLOWER
        self.votes = set()
        self.reset_election_timer()

    @on_timer("election")
    def start_election(self):
        self.term += 1
        self.voted_for = self.id
        self.role = Role.CANDIDATE
        self.leader = None
        self.votes = set()
        self.save()
        self.reset_election_timer()
        self.broadcast("RequestVote", term=self.term)
        self.count_vote(self.id)

    @on_timer("heartbeat")
    def send_heartbeat(self):
        self.broadcast("Heartbeat", term=self.term)
        self.set_timer("heartbeat", 50)

    @on_message("RequestVote")
    def on_request_vote(self, sender: int, term: int):
        self.adopt_newer_term(term)
        granted = term == self.term and self.voted_for in (None, sender)
        if granted:
            self.voted_for = sender
            self.save()
            self.reset_election_timer()
        self.send(sender, "Vote", term=self.term, granted=granted)

    @on_message("Vote")
    def on_vote(self, sender: int, term: int, granted: bool):
        self.adopt_newer_term(term)
        if self.role is Role.CANDIDATE and term == self.term and granted:
            self.count_vote(sender)

    @on_message("Heartbeat")
    def on_heartbeat(self, sender: int, term: int):
        self.adopt_newer_term(term)
        if term < self.term:
            self.send(sender, "Vote", term=self.term, granted=False)
            return
        self.role = Role.FOLLOWER
        self.leader = sender
        self.reset_election_timer()

    def count_vote(self, voter: int):
        self.votes.add(voter)
        if len(self.votes) > len(self.all) // 2:
            self.role = Role.LEADER
            self.leader = self.id
            self.cancel_timer("election")
            self.send_heartbeat()

    def adopt_newer_term(self, term: int):
        if term <= self.term:
            return
        if self.role is Role.LEADER:
            self.reset_election_timer()
        self.term = term
        self.voted_for = None
        self.role = Role.FOLLOWER
        self.leader = None
        self.cancel_timer("heartbeat")
        self.save()

    def reset_election_timer(self):
        self.set_timer("election", 150, 300)

    def save(self):
        self.persist({"term": self.term})
