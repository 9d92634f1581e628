"""The part of the guest that adds the modules that MicroPython lacks, and replaces those that would reach the host."""

# The members of all enums, by their qualified names.
members = {}
auto_count = 0
# The types that `namedtuple` has made, by their names.
records = {}


def name_member(member: "Enum") -> str:
    return type(member).__name__ + "." + member.name


class Enum:
    def __new__(cls: type, value: object, names: object = None) -> object:
        if names is not None:
            return create_enum(value, cls, names)
        for member in cls.__members__.values():
            if member.value == value:
                return member
        raise ValueError(repr(value) + " is not a valid " + cls.__name__)

    def __init__(self, value: object) -> None:
        pass

    def __repr__(self) -> str:
        return name_member(self)

    def __hash__(self) -> int:
        return hash(self.name)

    def __deepcopy__(self, _memo: dict) -> "Enum":
        return self


class ValueEnum(Enum):
    """An enum whose members compare like their values, as those of IntEnum and StrEnum do."""

    def __eq__(self, other: object) -> bool:
        return self.value == getattr(other, "value", other)

    def __lt__(self, other: object) -> bool:
        return self.value < getattr(other, "value", other)

    def __gt__(self, other: object) -> bool:
        return self.value > getattr(other, "value", other)

    def __le__(self, other: object) -> bool:
        return not self > other

    def __ge__(self, other: object) -> bool:
        return not self < other

    def __hash__(self) -> int:
        return hash(self.value)

    def __str__(self) -> str:
        return str(self.value)

    def __bool__(self) -> bool:
        return bool(self.value)


class IntEnum(ValueEnum):
    def __int__(self) -> int:
        return self.value


def add_arithmetic(name: str, compute: object) -> None:
    setattr(IntEnum, "__" + name + "__", lambda self, other: compute(self.value, other))
    setattr(IntEnum, "__r" + name + "__", lambda self, other: compute(other, self.value))


add_arithmetic("add", lambda a, b: a + b)
add_arithmetic("sub", lambda a, b: a - b)
add_arithmetic("mul", lambda a, b: a * b)
add_arithmetic("truediv", lambda a, b: a / b)
add_arithmetic("floordiv", lambda a, b: a // b)


class StrEnum(ValueEnum):
    pass


class auto:
    def __init__(self) -> None:
        global auto_count
        self.value = auto_count = auto_count + 1


def add_members(cls: type) -> None:
    cls.__members__ = {}
    for name, value in list(cls.__dict__.items()):
        is_method = callable(value) or isinstance(value, (property, staticmethod, classmethod))
        if name[0] == "_" or is_method:
            continue
        member = object.__new__(cls)
        if type(value) is auto:
            value = name.lower() if issubclass(cls, StrEnum) else value.value
        member.name, member.value = name, value
        member._encoded_ = tag("enum", name_member(member))
        # A second name for a value is an alias.
        member = ([one for one in cls.__members__.values() if one.value == value] + [member])[0]
        members[name_member(member)] = cls.__members__[name] = member
        setattr(cls, name, member)


def create_enum(name: str, base: type, names: object) -> type:
    """Implements the call `Enum("Role", "FOLLOWER LEADER")`."""
    global auto_count
    require_top_level("An enum")
    auto_count = 0
    if type(names) is str:
        names = names.replace(",", " ").split()
    values = names if type(names) is dict else {one: auto() for one in names}
    cls = type(name, (base,), values)
    add_members(cls)
    return cls


def build_class(body: object, name: str, *bases: type, **options: object) -> type:
    global auto_count
    if options:
        fail("metaclass")
    if Enum in bases and (str in bases or int in bases):
        bases = (IntEnum if int in bases else ValueEnum,)
    is_enum = any(type(base) is type and issubclass(base, Enum) for base in bases)
    if is_enum:
        require_top_level("An enum")
        auto_count = 0
    cls = create_class(body, name, *bases)
    if is_enum:
        add_members(cls)
    classes.append(cls)
    return cls


def require_top_level(what: str) -> None:
    if cluster is not None:
        fail("notTopLevel", what)


class defaultdict(dict):
    def __init__(self, default_factory: object = None, contents: object = ()) -> None:
        super().__init__(contents)
        self.default_factory = default_factory

    def __getitem__(self, key: object) -> object:
        if key not in self and self.default_factory is not None:
            self[key] = self.default_factory()
        return super().__getitem__(key)

    def copy(self) -> "defaultdict":
        return defaultdict(self.default_factory, self.items())

    def __deepcopy__(self, memo: dict) -> "defaultdict":
        return defaultdict(self.default_factory, modules["copy"].deepcopy(list(self.items()), memo))

    __copy__ = copy


class Counter(dict):
    def __init__(self, items: object = ()) -> None:
        super().__init__()
        self.update(items)

    def __getitem__(self, key: object) -> int:
        return self.get(key, 0)

    def update(self, items: object) -> None:
        for item in items:
            self[item] += items[item] if isinstance(items, dict) else 1

    def most_common(self, count: object = None) -> list:
        return sort_stably(self.items(), key=lambda pair: -pair[1])[:count]

    def total(self) -> int:
        return sum(self.values())

    def copy(self, _memo: object = None) -> "Counter":
        return Counter(self)

    __copy__ = __deepcopy__ = copy


class AnyType:
    """Stands for everything in `typing`. Annotations are never evaluated, but aliases are."""

    def __getitem__(self, key: object) -> "AnyType":
        return self

    def __or__(self, other: object) -> "AnyType":
        return self

    def __call__(self, *arguments: object, **options: object) -> object:
        is_decorator = len(arguments) == 1 and callable(arguments[0])
        return arguments[0] if is_decorator else self


def find_type(name: str) -> AnyType:
    if name in ("NamedTuple", "TypedDict", "Protocol", "Generic"):
        fail("import", "typing." + name)
    return AnyType()


def sort_stably(items: object, key: object = None, reverse: bool = False) -> list:
    items = list(items)
    if key is None:
        items.sort(reverse=reverse)
        return items
    sign = -1 if reverse else 1
    order = [(key(item), sign * index) for index, item in enumerate(items)]
    order.sort(reverse=reverse)
    return [items[sign * index] for _, index in order]


def unpack(kind: int, *parts: object) -> object:
    """The host rewrites `[*a, b]` as `_unpack_(0, a, (b,))`."""
    create = (list, tuple, set, dict)[kind]
    return create([item for part in parts for item in (part.items() if create is dict else part)])


def draw_integer(low: int, high: int) -> int:
    low, high = [int(one) if isinstance(one, IntEnum) else one for one in (low, high)]
    if not (type(low) is int and type(high) is int and low <= high):
        fail("range", repr(low), repr(high))
    return low + int(draw_random() * (high - low + 1))


def choose(items: object) -> object:
    return items[int(draw_random() * len(items))]


def shuffle(items: list) -> None:
    for index in range(len(items) - 1, 0, -1):
        other = draw_integer(0, index)
        items[index], items[other] = items[other], items[index]


def sample(population: object, k: int) -> list:
    items = list(population)
    if not 0 <= k <= len(items):
        raise ValueError("Sample larger than population or is negative")
    shuffle(items)
    return items[:k]


def read_seconds() -> float:
    return read_clock() / 1000


def read_nanoseconds() -> int:
    return round(read_clock() * 1000) * 1000


def import_module(name: str, *context: object) -> object:
    if name not in modules:
        fail("import", name)
    # Without a list of names, `import a.b` binds `a`.
    return modules[name if len(context) > 2 and context[2] else name.split(".")[0]]


def add_module(name: str, **contents: object) -> None:
    """Only an import can create a module, so this imports a small one and replaces its contents."""
    module = modules[name] = __import__("abc")
    del sys.modules["abc"]
    for key in list(module.__dict__):
        delattr(module, key)
    module.__name__ = name
    for key, value in contents.items():
        setattr(module, key, value)


def add_modules() -> None:
    import collections

    def namedtuple(name: str, fields: object) -> type:
        require_top_level("A named tuple")
        names = fields.replace(",", " ") if type(fields) is str else fields
        records[name] = collections.namedtuple(name, names)
        return records[name]

    add_module("__future__", annotations=None)
    add_module(
        "collections",
        defaultdict=defaultdict,
        Counter=Counter,
        deque=lambda items=(), maxlen=None: collections.deque(items, maxlen or 10_000),
        namedtuple=namedtuple,
        OrderedDict=collections.OrderedDict,
    )
    on_message, on_timer = create_decorator("onMessage"), create_decorator("onTimer")
    add_module("conclave", Node=Node, on_message=on_message, on_timer=on_timer)
    add_module("enum", Enum=Enum, IntEnum=IntEnum, StrEnum=StrEnum, auto=auto, unique=AnyType())
    add_module(
        "random",
        random=draw_random,
        randint=draw_integer,
        randrange=lambda *limits: choose(range(*limits)),
        uniform=lambda low, high: low + (high - low) * draw_random(),
        choice=choose,
        shuffle=shuffle,
        sample=sample,
        seed=lambda *_: None,
    )
    add_module("sys", maxsize=2**63 - 1, stdout=None, stderr=None)
    add_module(
        "time",
        time=read_seconds,
        monotonic=read_seconds,
        perf_counter=read_seconds,
        time_ns=read_nanoseconds,
        monotonic_ns=read_nanoseconds,
        sleep=lambda *_: fail("sleep"),
    )
    names = "Any Callable ClassVar Dict Final Iterable List Optional Set Tuple Union".split()
    types = {name: AnyType() for name in names}
    add_module("typing", TYPE_CHECKING=False, cast=lambda _, to: to, __getattr__=find_type, **types)
    modules["collections.abc"] = modules["collections"].abc = modules["typing"]
    for name in ("abc", "copy", "functools", "heapq", "itertools", "json", "math", "operator", "re"):
        modules[name] = __import__(name)


def replace_builtins() -> None:
    """Nothing keeps the original `__import__` or `builtins`, so a program can load no other module."""
    import builtins

    builtins.__import__ = import_module
    builtins.__build_class__ = build_class
    builtins.print = log
    builtins._unpack_ = unpack
    builtins.sorted = sort_stably
    builtins.open = builtins.execfile = lambda *_, **__: fail("builtIn", "open")
    builtins.input = lambda *_: fail("builtIn", "input")


create_class = __build_class__
modules = {}
add_modules()
replace_builtins()
