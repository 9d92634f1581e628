"""Conclave's API. Keep this file next to your program, and your editor completes and checks it."""

from enum import Enum
from typing import Any, Callable, ClassVar, Sequence, TypeVar

_Method = TypeVar("_Method", bound=Callable[..., Any])

class Node:
    """A program is one subclass of Node. Its attributes are the node's state."""

    leader: int | None
    """The node that this node considers the leader, which may be itself. None if it knows of none."""
    term: int
    """The term, ballot or round number, if the algorithm has one."""
    role: str | Enum
    """The role shown in the cluster view, such as "follower", "candidate" or "leader"."""
    parent: int | None
    """The node's parent in a spanning tree, if the algorithm builds one. A topology highlights that edge."""

    properties: ClassVar[Sequence[str]]
    """Any of "oneLeaderPerTerm", "highestIdWins" and "lowestIdWins", to check in addition to eventual leader, agreement and stability."""
    heartbeats: ClassVar[Sequence[str]]
    """Message types that are sent periodically. They are drawn small."""
    topology: ClassVar[str]
    """The value "ring" draws the nodes as a ring."""

    def on_start(self, saved: Any) -> None:
        """Runs when the node starts or restarts. saved is the last value passed to self.persist, or None."""
    @property
    def id(self) -> int:
        """This node's ID."""
    @property
    def all(self) -> list[int]:
        """The IDs of all nodes, including this one, in ring order."""
    @property
    def peers(self) -> list[int]:
        """The IDs of all other nodes."""
    @property
    def neighbors(self) -> list[int]:
        """The IDs of the nodes that this node can send to. In a full mesh, these are all its peers."""
    @property
    def is_initiator(self) -> bool:
        """True if the scenario's initiators parameter names this node. By default, it names all nodes."""
    @property
    def next(self) -> int:
        """The ID of the next node in the ring, whether or not it is up."""
    @property
    def previous(self) -> int:
        """The ID of the previous node in the ring, whether or not it is up."""
    @property
    def now(self) -> float:
        """This node's clock, in milliseconds."""
    def send(self, to: int, type: str | Enum, /, **fields: Any) -> None:
        """Sends a message to a neighbor. A method must be marked with @on_message(type)."""
    def broadcast(self, type: str | Enum, /, **fields: Any) -> None:
        """Sends a message to all neighbors."""
    def set_timer(self, name: str | Enum, ms: float, max_ms: float | None = None) -> None:
        """Starts or restarts a timer. With max_ms, it fires after a random time in the range."""
    def cancel_timer(self, name: str | Enum) -> None:
        """Stops a timer. Does nothing if the timer is not set."""
    def persist(self, value: Any) -> None:
        """Replaces the value on disk, which on_start receives after a restart. Later messages wait for the write."""
    def random(self, min: int, max: int) -> int:
        """Returns a random integer from min to max, inclusive. The scenario's seed determines it."""
    def log(self, *values: object) -> None:
        """Attaches a line of output to the current event. print does the same."""

def on_message(type: str | Enum) -> Callable[[_Method], _Method]:
    """Marks the handler of a message type. It gets the sender's ID, and then each field as a keyword argument."""

def on_timer(name: str | Enum) -> Callable[[_Method], _Method]:
    """Marks the handler of a timer. The first timer in the file is the one that detects a failed leader."""
