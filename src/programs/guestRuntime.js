/**
 * The code that runs inside the sandbox, next to the program. It freezes the globals, implements the `node` API, and
 * turns one event into a new state and a list of effects. It is loaded as text, so that every build runs the same
 * operations and reaches the step limit at the same point.
 */

/**
 * @param {typeof import('./limits').PROGRAM_LIMITS} limits
 * @param {() => number} readClock this node's time in milliseconds
 * @param {() => number} drawSeed a 32-bit seed for this event
 */
// oxlint-disable-next-line no-unused-vars -- the sandbox calls this function by name
function createRuntime(limits, readClock, drawSeed) {
  'use strict';
  const NAME = /^[A-Za-z][\w .-]{0,39}$/;
  const PROPERTIES = ['oneLeaderPerTerm', 'highestIdWins'];
  const CONSOLE_METHODS = ['log', 'info', 'warn', 'error', 'debug', 'dir', 'table', 'trace'];
  const JSON_HINT = 'Use only numbers, strings, booleans, null, arrays and plain objects.';
  const MAX_ACCESSES = 500;
  const TOO_DEEP = 'circular or nested too deeply';
  const ASYNC_HINT =
    'Remove async and await. To wait, call node.setTimer() and continue in onTimer.';

  /** @type {Function} Evaluates the program's top level. */
  let evaluateModule;
  /** @type {string[]} */
  let messageTypes = [];
  /** @type {string[]} */
  let timerNames = [];
  /** @type {Map<number, any>} Instances that survive between events, by node. Used to detect hidden state. */
  const keptInstances = new Map();

  const createCall = () => ({
    isTopLevel: true,
    handler: '',
    all: /** @type {number[]} */ ([]),
    effects: /** @type {unknown[][]} */ ([]),
    logs: /** @type {string[]} */ ([]),
    seed: /** @type {number | null} */ (null),
    /** Null unless the event is traced. */
    accesses: /** @type {unknown[][] | null} */ (null),
    /** The first misuse of the API. It ends the run even if the program catches the exception. */
    failure: /** @type {object | null} */ (null),
  });
  let call = createCall();

  /** @type {(kind: string, message: string, hint: string, line?: number) => never} */
  const fail = (kind, message, hint, line) => {
    const error = new Error(message);
    call.failure ??= { kind, message, hint, line, stack: error.stack };
    throw error;
  };

  /** @type {(value: any) => string} */
  const format = (value) => {
    if (typeof value === 'function') return 'a function';
    if (typeof value !== 'string' && (typeof value !== 'object' || value instanceof Error))
      return String(value);
    try {
      return JSON.stringify(value, (_, item) =>
        item instanceof Set || item instanceof Map ? [...item] : item,
      );
    } catch {
      return '[an object that is not JSON]';
    }
  };
  /** @type {(value: unknown) => string} */
  const quote = (value) => String(format(value)).slice(0, 60);
  /** @type {(value: unknown) => boolean} */
  const isObject = (value) => typeof value === 'object' && value !== null && !Array.isArray(value);

  /** @type {(value: any, depth: number) => { path: string, what: string } | null} */
  const findNonJson = (value, depth) => {
    const type = typeof value;
    if (type === 'number') return Number.isFinite(value) ? null : { path: '', what: `${value}` };
    if (type === 'string' || type === 'boolean' || type === 'undefined' || value === null)
      return null;
    if (type !== 'object') return { path: '', what: `a ${type}` };
    if (depth === limits.jsonDepth) return { path: '', what: TOO_DEEP };
    const prototype = Object.getPrototypeOf(value);
    if (prototype !== Object.prototype && prototype !== Array.prototype && prototype !== null)
      return { path: '', what: `an instance of ${quote(prototype.constructor?.name)}` };
    for (const key of Object.keys(value)) {
      const found = findNonJson(value[key], depth + 1);
      if (found !== null) return { path: `.${key}${found.path}`, what: found.what };
    }
    return null;
  };

  /** @type {(value: unknown, name: string, maxLength: number) => string} */
  const serialize = (value, name, maxLength) => {
    const found = findNonJson(value, 0);
    if (found !== null) {
      // The path of a cycle repeats itself, so its first key says enough.
      const keys = found.what === TOO_DEEP ? found.path.split('.', 2).join('.') : found.path;
      const path = `${name}${keys}`.slice(0, 50);
      fail('notJson', `\`${path}\` is ${found.what}, which JSON cannot represent.`, JSON_HINT);
    }
    const text = JSON.stringify(value) ?? 'null';
    if (text.length <= maxLength) return text;
    const message = `\`${name}\` has ${text.length} characters as JSON, but the limit is ${maxLength}.`;
    return fail('tooLarge', message, 'Look for an array or a string that keeps growing.');
  };

  /** @param {string} what */
  const requireHandler = (what) => {
    if (!call.isTopLevel) return;
    const message = `The top level of the program reads ${what}, but it is evaluated again for every event.`;
    fail('hiddenState', message, 'Move this into init() and keep the value in `state`.');
  };

  const getTime = () => {
    requireHandler('the clock');
    return readClock();
  };

  /** Mulberry32, seeded at most once per event. */
  const random = () => {
    requireHandler('a random number');
    const seed = (call.seed = ((call.seed ?? drawSeed()) + 0x6d2b79f5) | 0);
    let bits = Math.imul(seed ^ (seed >>> 15), seed | 1);
    bits ^= bits + Math.imul(bits ^ (bits >>> 7), bits | 61);
    return ((bits ^ (bits >>> 14)) >>> 0) / 4294967296;
  };

  /** @param {unknown[]} values */
  const log = (...values) => {
    // Output from the top level would be repeated in every event.
    if (call.isTopLevel || call.logs.length > limits.logLines) return;
    const line =
      call.logs.length === limits.logLines
        ? '(further output omitted)'
        : values.map((value) => (typeof value === 'string' ? value : format(value))).join(' ');
    call.logs.push(line.slice(0, limits.logCharacters));
  };

  /** @type {(kind: unknown, name: unknown) => void} */
  const recordAccess = (kind, name) => {
    if (call.accesses === null || call.accesses.length >= MAX_ACCESSES) return;
    call.accesses.push([kind, String(name), new Error().stack]);
  };

  /** @type {(state: object) => object} Returns the state as a handler receives it. */
  const watch = (state) =>
    call.accesses === null
      ? state
      : new Proxy(state, {
          get: (target, name) => (recordAccess('read', name), Reflect.get(target, name)),
          set: (target, name, to) => (recordAccess('write', name), Reflect.set(target, name, to)),
        });

  /** @param {unknown[]} effect */
  const addEffect = (effect) => {
    recordAccess('effect', call.effects.length);
    if (call.effects.push(effect) <= limits.effects) return;
    const message = `One event caused more than ${limits.effects} messages, timer changes and disk writes.`;
    fail('messageStorm', message, 'Check the loop around this call.');
  };

  /** @type {(kind: string, what: string, table: string, names: string[], name: any) => void} */
  const requireName = (kind, what, table, names, name) => {
    if (names.includes(name)) return;
    const known = names.length === 0 ? '' : `, or use one of: ${names.join(', ')}`;
    fail(kind, `Unknown ${what} ${quote(name)}.`, `Add a handler for it to ${table}${known}.`);
  };

  /** @type {(targets: any[], type: unknown, body: unknown) => void} */
  const send = (targets, type, body = {}) => {
    for (const to of targets) {
      if (call.all.includes(to)) continue;
      const hint = `The first argument of node.send() must be one of the numbers ${call.all.join(', ')}.`;
      fail('unknownNode', `There is no node with the ID ${quote(to)}.`, hint);
    }
    requireName('unknownMessage', 'message type', 'onMessage', messageTypes, type);
    const text = serialize(body, 'message', limits.messageCharacters);
    for (const to of targets) addEffect(['send', to, type, text]);
  };

  /** @type {(id: number, all: number[], neighbors: number[] | null, isInitiator: boolean) => import('./api').Node} */
  const createNode = (id, all, neighbors, isInitiator) => ({
    id,
    all: [...all],
    peers: all.filter((other) => other !== id),
    neighbors: neighbors?.slice() ?? all.toSpliced(all.indexOf(id), 1),
    isInitiator,
    next: all[(all.indexOf(id) + 1) % all.length] ?? id,
    previous: all.at(all.indexOf(id) - 1) ?? id,
    get now() {
      return getTime();
    },
    send: (to, type, body) => {
      if (neighbors !== null && to !== id && all.includes(to) && !neighbors.includes(to)) {
        const hint = `In this topology, it can send only to node.neighbors: ${neighbors.join(', ')}.`;
        fail('unknownNode', `Node ${to} is not a neighbor of node ${id}.`, hint);
      }
      send([to], type, body);
    },
    broadcast: (type, body) => {
      const peers = neighbors ?? all.filter((other) => other !== id);
      send(peers, type, body);
    },
    setTimer: (name, ms, maxMs = ms) => {
      requireName('unknownTimer', 'timer', 'onTimer', timerNames, name);
      const areNumbers = typeof ms === 'number' && typeof maxMs === 'number';
      if (!(areNumbers && ms >= 0 && ms <= maxMs && maxMs <= limits.timerMs)) {
        const given = Object.is(ms, maxMs) ? quote(ms) : `${quote(ms)} to ${quote(maxMs)}`;
        const hint = `Pass milliseconds from 0 to ${limits.timerMs}, with the smaller number first.`;
        fail('invalidCall', `The timer ${name} cannot be set to ${given}.`, hint);
      }
      addEffect(['setTimer', name, Math.round(ms * 1000), Math.round(maxMs * 1000)]);
    },
    cancelTimer: (name) => {
      requireName('unknownTimer', 'timer', 'onTimer', timerNames, name);
      addEffect(['cancelTimer', name]);
    },
    persist: (value) => {
      if (value === undefined)
        fail('invalidCall', 'node.persist() was given no value.', 'Pass the value to save.');
      const text = serialize(value, 'saved', limits.stateCharacters);
      // The engine allows one write per event, so the last value is written at the first call's position.
      const first = call.effects.find(([kind]) => kind === 'persist');
      if (first === undefined) addEffect(['persist', text]);
      else first[1] = text;
    },
    random: (min, max) => {
      if (!(Number.isSafeInteger(min) && Number.isSafeInteger(max) && min <= max)) {
        const message = `node.random(${quote(min)}, ${quote(max)}) is not a valid range.`;
        fail('invalidCall', message, 'Pass two integers, with the smaller one first.');
      }
      return min + Math.floor(random() * (max - min + 1));
    },
    log,
  });

  /** @param {unknown} name */
  const importModule = (name) => {
    if (name === 'conclave') return {};
    const hint = "Keep the program in one file. Only types can be imported, from 'conclave'.";
    return fail('import', `A program cannot import ${quote(name)}.`, hint);
  };

  const instantiate = () => {
    /** @type {{ default?: any, value?: any }} */
    const exports = {};
    evaluateModule(exports, importModule);
    return exports.default ?? exports.value;
  };

  /** @type {(name: string, handler: any) => object} */
  const describeHandler = (name, handler) => {
    if (typeof handler !== 'function') {
      const problem = handler === undefined ? 'is missing' : 'is not a function';
      fail('definition', `The handler ${name} ${problem}.`, `Define ${name} as a function.`);
    }
    if (Object.getPrototypeOf(handler) !== Function.prototype) {
      const message = `${name} is an async function or a generator, so it would never finish.`;
      fail('async', message, ASYNC_HINT, handler.lineNumber);
    }
    // A bound function has no position.
    const from = handler.fileName === 'program' ? handler.lineNumber : undefined;
    const height = Function.prototype.toString.call(handler).split('\n').length;
    return { name, ...(Number.isInteger(from) && { lines: { from, to: from + height - 1 } }) };
  };

  /** @type {(table: string, handlers: any) => string[]} */
  const listNames = (table, handlers) => {
    if (!isObject(handlers)) {
      const hint = `Write ${table}: { NAME(state, node) { ... } }, with one function for each name.`;
      fail(
        'definition',
        `${table} is ${handlers === undefined ? 'missing' : 'not an object'}.`,
        hint,
      );
    }
    const names = Object.keys(handlers);
    if (names.length > limits.handlers)
      fail('definition', `${table} has more than ${limits.handlers} handlers.`, 'Remove some.');
    for (const name of names) {
      if (NAME.test(name) && !(name in Object.prototype)) continue;
      const hint = 'Start with a letter, and use up to 40 letters, digits, hyphens or underscores.';
      fail('definition', `${quote(name)} cannot be used as a name in ${table}.`, hint);
    }
    return names;
  };

  /** @type {(key: string, list: any, allowed: string[]) => string[]} */
  const readList = (key, list = [], allowed) => {
    const hint = `Use an array with any of: ${allowed.join(', ')}.`;
    if (!Array.isArray(list)) fail('definition', `${key} is not an array.`, hint);
    for (const item of list)
      if (!allowed.includes(item))
        fail('definition', `${key} cannot contain ${quote(item)}.`, hint);
    return allowed.filter((item) => list.includes(item));
  };

  /** @param {Function} compiled Returns the program's `ProgramManifest` as JSON. */
  const load = (compiled) => {
    call = createCall();
    evaluateModule = compiled;
    const program = instantiate();
    if (typeof program === 'function') {
      const hint = 'Export an object, as in export default { init, onStart, onMessage }.';
      fail('definition', 'The default export is a class or a function.', hint, program.lineNumber);
    }
    if (!isObject(program)) {
      const problem = program === undefined ? 'has no default export' : 'does not export an object';
      fail(
        'definition',
        `The program ${problem}.`,
        'Write export default { init, onStart, onMessage }.',
      );
    }
    const { init, onStart, onMessage, onTimer = {}, topology } = program;
    const handlers = [describeHandler('init', init), describeHandler('onStart', onStart)];
    messageTypes = listNames('onMessage', onMessage);
    timerNames = listNames('onTimer', onTimer);
    for (const name of messageTypes)
      handlers.push(describeHandler(`onMessage.${name}`, onMessage[name]));
    for (const name of timerNames) handlers.push(describeHandler(`onTimer.${name}`, onTimer[name]));
    if (topology !== undefined && topology !== 'ring')
      fail('definition', `Unknown topology ${quote(topology)}.`, "Use 'ring', or remove the key.");
    const properties = readList('properties', program.properties, PROPERTIES);
    const heartbeats = readList('heartbeats', program.heartbeats, messageTypes);
    if (call.failure !== null) throw new Error();
    const isRing = topology === 'ring';
    return JSON.stringify({ messageTypes, timerNames, handlers, properties, heartbeats, isRing });
  };

  /** @param {any} state Returns the variables that the simulator reads. */
  const readStatus = (state) => {
    const { leader, term = null, role = null } = state;
    if (leader !== null && !call.all.includes(leader)) {
      const hint = `Set it to null, or to one of the numbers ${call.all.join(', ')}.`;
      fail(
        'invalidState',
        `\`state.leader\` is ${quote(leader)}, which is not the ID of a node.`,
        hint,
      );
    }
    if (term !== null && !(Number.isSafeInteger(term) && term >= 0))
      fail(
        'invalidState',
        `\`state.term\` is ${quote(term)}.`,
        'Use an integer that is 0 or greater.',
      );
    const isName =
      typeof role === 'string' && NAME.test(role) && role.toLowerCase() !== 'constructor';
    if (role !== null && !isName)
      fail(
        'invalidState',
        `\`state.role\` is ${quote(role)}.`,
        "Use a short name, such as 'candidate'.",
      );
    // A program may use `parent` for something else, so any other value is ignored.
    const parent = typeof state.parent === 'number' ? state.parent : undefined;
    return { leader, term, role: role?.toLowerCase() ?? null, parent };
  };

  /** @type {(result: unknown) => unknown} */
  const rejectPromise = (result) =>
    result instanceof Promise
      ? fail('async', 'The handler returned a promise.', ASYNC_HINT)
      : result;

  /**
   * Ignoring a changed copy of the state would lose the change without any sign.
   * @type {(result: any, state: object) => void}
   */
  const checkHandlerResult = (result, state) => {
    rejectPromise(result);
    if (!isObject(result) || !Object.keys(state).every((key) => key in result)) return;
    if (format(result) === format(state)) return;
    const hint = 'Change `state` in place, as in state.leader = from, and return nothing.';
    fail('invalidState', 'The handler returned a new state, which would be ignored.', hint);
  };

  /** @param {string} input Runs one event, and returns a `GuestResult` as JSON. */
  const step = (input) => {
    call = createCall();
    const [mode, id, all, neighbors, isInitiator, data, kind, name, from, message] =
      JSON.parse(input);
    const keepsInstance = mode === true;
    if (mode === 'trace') call.accesses = [];
    if (keepsInstance && (kind === 'start' || !keptInstances.has(id)))
      keptInstances.set(id, instantiate());
    const program = keepsInstance ? keptInstances.get(id) : instantiate();
    const node = Object.freeze(createNode(id, all, neighbors, isInitiator));
    call.isTopLevel = false;
    call.all = all;
    let state = data;
    if (kind === 'start') {
      call.handler = 'init';
      state = rejectPromise(program.init(node, data[0]));
      if (!isObject(state)) {
        const hint = 'Return an object, as in init: () => ({ leader: null }).';
        fail('invalidState', `init returned ${quote(state)} instead of the node's state.`, hint);
      }
      serialize(state, 'state', limits.stateCharacters);
      if (state.leader === undefined) state.leader = null;
      call.handler = 'onStart';
      checkHandlerResult(program.onStart(watch(state), node), state);
    } else if (kind === 'timer') {
      checkHandlerResult(program.onTimer[name](watch(state), node), state);
    } else {
      const { type: _, ...fields } = message;
      const body = 'body' in fields ? fields.body : fields;
      checkHandlerResult(program.onMessage[name](watch(state), node, body, from), state);
    }
    if (call.accesses !== null) return JSON.stringify(call.accesses);
    const json = serialize(state, 'state', limits.stateCharacters);
    const status = readStatus(state);
    if (call.failure !== null) throw new Error();
    return JSON.stringify({ json, ...status, effects: call.effects, logs: call.logs });
  };

  /** @param {any} thrown Returns a `GuestFailure` as JSON. */
  const explain = (thrown) => {
    const { failure, handler, logs } = call;
    const error =
      thrown instanceof Error
        ? {
            name: `${thrown.name}`,
            message: `${thrown.message}`.slice(0, 200),
            stack: `${thrown.stack}`,
          }
        : { name: '', message: quote(thrown), stack: '' };
    return JSON.stringify({ ...(failure ?? error), handler, logs });
  };

  /** Replaces `Date` with one that reads the node's clock and has no time zone. */
  const createVirtualDate = () => {
    const RealDate = Date;
    const prototype = /** @type {any} */ (RealDate.prototype);
    const parse = () => fail('invalidCall', 'A program cannot parse dates.', 'Use node.now.');
    const now = () => Math.floor(getTime());
    /** @param {any[]} parts */
    function VirtualDate(...parts) {
      if (parts.length > 1) return new RealDate(Reflect.apply(RealDate.UTC, null, parts));
      const [time = now()] = parts;
      return new RealDate(typeof time === 'string' ? parse() : Number(time));
    }
    for (const name of Object.getOwnPropertyNames(prototype)) {
      if (/^[gs]etUTC/.test(name)) prototype[name.replace('UTC', '')] = prototype[name];
      else if (/^to(Locale)?(Date|Time)?String$/.test(name))
        prototype[name] = prototype.toUTCString;
      else if (/^[gs]etYear$/.test(name)) delete prototype[name];
    }
    Object.assign(prototype, { constructor: VirtualDate, getTimezoneOffset: () => 0 });
    return Object.assign(VirtualDate, { prototype, now, parse, UTC: RealDate.UTC });
  };

  /**
   * Freezing a prototype would also forbid assignments such as `error.name = ...` on objects that inherit from it.
   * Returns the original values, which still have to be frozen.
   * @type {(prototype: any, names: string[]) => unknown[]}
   */
  const allowOverriding = (prototype, names) =>
    names.map((name) => {
      const inherited = prototype[name];
      Object.defineProperty(prototype, name, {
        get: () => inherited,
        set(value) {
          Object.defineProperty(this, name, {
            value,
            writable: true,
            enumerable: true,
            configurable: true,
          });
        },
      });
      return inherited;
    });

  const frozen = new Set();
  /** @param {any} root */
  const freezeDeep = (root) => {
    const pending = [root];
    while (pending.length > 0) {
      const value = pending.pop();
      if (Object(value) !== value || frozen.has(value)) continue;
      frozen.add(Object.freeze(value));
      pending.push(Object.getPrototypeOf(value));
      for (const key of Reflect.ownKeys(value)) {
        const { value: child, get, set } = Object.getOwnPropertyDescriptor(value, key) ?? {};
        pending.push(child, get, set);
      }
    }
  };

  const rejectTimeout = () =>
    fail(
      'async',
      'setTimeout and setInterval are not available.',
      'Call node.setTimer() and continue in onTimer.',
    );
  Math.random = random;
  Object.assign(globalThis, {
    Date: createVirtualDate(),
    performance: { now: getTime },
    console: {
      ...Object.fromEntries(CONSOLE_METHODS.map((name) => [name, log])),
      assert: (/** @type {unknown} */ holds, /** @type {unknown[]} */ ...values) =>
        holds ? undefined : log('Assertion failed:', ...values),
    },
    structuredClone: (/** @type {unknown} */ value) =>
      JSON.parse(serialize(value, 'value', limits.stateCharacters)),
    setTimeout: rejectTimeout,
    setInterval: rejectTimeout,
  });
  // These would reveal when the garbage collector runs.
  for (const name of ['WeakRef', 'FinalizationRegistry']) Reflect.deleteProperty(globalThis, name);
  const overridden = [
    allowOverriding(Error.prototype, ['name', 'message']),
    allowOverriding(Object.prototype, ['toString', 'valueOf']),
  ];
  const iterator = /** @type {any} */ ([].values());
  // Some prototypes can be reached only through an instance.
  freezeDeep([
    globalThis,
    overridden,
    [iterator, new Map().keys(), new Set().keys(), ''[Symbol.iterator](), ''.matchAll(/./g)],
    [iterator.drop(0), Reflect.get(globalThis, 'Iterator').from({ next() {} })],
    Reflect.get(globalThis, 'Iterator').concat?.(),
    [function* () {}, async function () {}, async function* () {}],
  ]);
  frozen.clear();

  const spin = () => {
    for (;;);
  };
  return { load, step, explain, spin };
}
