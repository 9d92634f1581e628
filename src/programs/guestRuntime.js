/**
 * The code that runs inside the sandbox, next to the program. It implements the `node` API, and turns one event into a
 * new state and a list of effects. Like the other guest files, it is loaded as text, so that every build runs the same
 * operations and reaches the step limit at the same point.
 */

/**
 * @param {typeof import('./limits').PROGRAM_LIMITS} limits
 * @param {typeof import('../lib/programValues').VALUE_TAGS} tags
 * @param {typeof import('./guestValues').createValues} createValues
 * @param {typeof import('./guestGlobals').installGlobals} installGlobals
 * @param {() => number} readClock this node's time in milliseconds
 * @param {() => number} drawSeed a 32-bit seed for this event
 */
export function createRuntime(limits, tags, createValues, installGlobals, readClock, drawSeed) {
  'use strict';
  const NAME = /^[A-Za-z][\w .-]{0,39}$/;
  const PROPERTIES = ['oneLeaderPerTerm', 'highestIdWins', 'lowestIdWins'];
  const MAX_ACCESSES = 500;
  const MAX_WARNINGS = 5;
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
    isLoading: false,
    /** True if the event is repeated to find the line that put a value into the state. */
    isLocating: false,
    handler: '',
    all: /** @type {number[]} */ ([]),
    effects: /** @type {unknown[][]} */ ([]),
    logs: /** @type {string[]} */ ([]),
    warnings: /** @type {import('./describeWarning').GuestWarning[] | undefined} */ (undefined),
    seed: /** @type {number | null} */ (null),
    /** Null unless the event is traced. */
    accesses: /** @type {unknown[][] | null} */ (null),
    /** The first misuse of the API. It ends the run even if the program catches the exception. */
    failure: /** @type {object | null} */ (null),
  });
  let call = createCall();

  /** @type {(kind: string, message: string, hint: string, where?: number | string) => never} `where` is a line or a call stack. */
  const fail = (kind, message, hint, where) => {
    const error = new Error(message);
    const [line, stack] = typeof where === 'string' ? [undefined, where] : [where, error.stack];
    call.failure ??= { kind, message, hint, line, stack };
    throw error;
  };

  /** @type {(code: import('./describeWarning').WarningCode, details: string[], stack?: string) => void} */
  const warn = (code, details, stack) => {
    // A warning from the top level would be repeated in every event.
    if (call.isTopLevel && !call.isLoading) return;
    const warnings = (call.warnings ??= []);
    if (warnings.length === MAX_WARNINGS) return;
    if (warnings.some((one) => one.code === code && one.details[0] === details[0])) return;
    const line = /\bprogram:(\d+)/.exec(stack ?? `${new Error().stack}`)?.[1];
    warnings.push({
      code,
      details,
      handler: call.handler,
      line: line === undefined ? line : Number(line),
    });
  };

  const values = createValues(limits, tags, fail, warn);
  const { isEqual, quote, serialize, findWrite } = values;
  /** @type {(value: unknown) => boolean} */
  const isObject = (value) => typeof value === 'object' && value !== null && !Array.isArray(value);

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

  /** @param {unknown[]} items */
  const log = (...items) => {
    if (call.isTopLevel) return warn('topLevelLog', []);
    if (call.logs.length > limits.logLines) return;
    const line =
      call.logs.length === limits.logLines ? '(further output omitted)' : values.formatLine(items);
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
      ? call.isLocating
        ? values.watchWrites(state)
        : state
      : new Proxy(state, {
          get: (target, name) => (recordAccess('read', name), Reflect.get(target, name)),
          set: (target, name, to) => (recordAccess('write', name), Reflect.set(target, name, to)),
        });

  /** @type {(ids: number[], known: number[]) => number[]} Records the first time that a traced event reads another ID. */
  const watchIds = (ids, known) =>
    new Proxy(ids, {
      get(target, key) {
        const id = Reflect.get(target, key);
        const isOther = key !== 'length' && call.all.includes(id) && !known.includes(id);
        if (isOther && !call.accesses?.some(([kind]) => kind === 'id')) recordAccess('id', id);
        return id;
      },
    });

  /** @type {(kind: string, subject: string, id: unknown, stack?: string) => void} */
  const rejectStringId = (kind, subject, id, stack) => {
    if (typeof id !== 'string' || !/^\d+$/.test(id)) return;
    const hint =
      'A for...in loop gives the indexes of an array as strings, so use for...of. The keys of an object are strings too, so convert them with Number().';
    fail(kind, `${subject} is the string ${quote(id)}, but node IDs are numbers.`, hint, stack);
  };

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
      rejectStringId('unknownNode', 'The receiver', to);
      if (messageTypes.includes(to)) {
        const message = `node.send() was given the message type ${quote(to)} in place of the receiver.`;
        fail(
          'unknownNode',
          message,
          'Write node.send(to, type, body), or node.broadcast(type, body).',
        );
      }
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
    send: (to, type, body, ...extra) => {
      if (extra.length !== 0) warn('extraArgument', ['node.send(to, type, body)']);
      if (neighbors !== null && to !== id && all.includes(to) && !neighbors.includes(to)) {
        const hint = `In this topology, it can send only to node.neighbors: ${neighbors.join(', ')}.`;
        fail('unknownNode', `Node ${to} is not a neighbor of node ${id}.`, hint);
      }
      send([to], type, body);
    },
    broadcast: (type, body, ...extra) => {
      if (extra.length !== 0) warn('extraArgument', ['node.broadcast(type, body)']);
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
    persist: (value, ...extra) => {
      if (extra.length !== 0) warn('extraArgument', ['node.persist(value)']);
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

  /** @param {unknown} thrown An exception that is about to leave an async function. */
  const reportRejection = (thrown) => {
    warn('rejection', [quote(thrown)], thrown instanceof Error ? thrown.stack : undefined);
    return thrown;
  };

  /** @param {{ default?: any, value?: any }} exports */
  const instantiate = (exports = {}) => {
    evaluateModule(exports, importModule, reportRejection);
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

  /** @param {Function} compiled Returns a `LoadResult` as JSON. */
  const load = (compiled) => {
    call = createCall();
    call.isLoading = true;
    evaluateModule = compiled;
    const exports = {};
    const program = instantiate(exports);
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
    const keys = Object.keys(program).map((key) => [key, typeof program[key]]);
    const manifest = { messageTypes, timerNames, handlers, properties, heartbeats, isRing };
    return JSON.stringify({
      manifest,
      keys,
      exports: Object.keys(exports),
      warnings: call.warnings,
    });
  };

  /** @type {(state: any, key: string, problem: string, hint: string) => never} */
  const rejectField = (state, key, problem, hint) =>
    fail(
      'invalidState',
      `\`state.${key}\` is ${quote(state[key])}${problem}.`,
      hint,
      findWrite(state, key),
    );

  /** @param {any} state Returns the variables that the simulator reads. */
  const readStatus = (state) => {
    const { leader, term = null, role = null } = state;
    if (leader !== null && !call.all.includes(leader)) {
      rejectStringId('invalidState', '`state.leader`', leader, findWrite(state, 'leader'));
      const hint = `Set it to null, or to one of the numbers ${call.all.join(', ')}.`;
      rejectField(state, 'leader', ', which is not the ID of a node', hint);
    }
    if (term !== null && !(Number.isSafeInteger(term) && term >= 0))
      rejectField(state, 'term', '', 'Use an integer that is 0 or greater.');
    const isName =
      typeof role === 'string' && NAME.test(role) && role.toLowerCase() !== 'constructor';
    if (role !== null && !isName)
      rejectField(
        state,
        'role',
        '',
        "Use a short name, such as 'candidate'. Give an enum string values.",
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
   * @type {(result: any, state: any, body?: unknown) => void}
   */
  const checkHandlerResult = (result, state, body) => {
    if (!isObject(rejectPromise(result)) || result === state) return;
    const keys = Object.keys(state);
    const changed = keys.find((key) => key in result && !isEqual(result[key], state[key]));
    if (keys.every((key) => key in result)) {
      if (isEqual(result, state)) return;
      const hint = 'Change `state` in place, as in state.leader = from, and return nothing.';
      fail('invalidState', 'The handler returned a new state, which would be ignored.', hint);
    }
    // An arrow function such as `(state, node, message) => (state.last = message)` returns an object by accident.
    if (changed !== undefined && result !== body && !Object.values(state).includes(result))
      warn('returnedChange', [changed]);
  };

  /** @param {any} state What `init` returned. */
  const checkInitialState = (state) => {
    if (!isObject(state) || state instanceof Set || state instanceof Map) {
      const hint = 'Return an object, as in init: () => ({ leader: null }).';
      fail('invalidState', `init returned ${quote(state)} instead of the node's state.`, hint);
    }
    serialize(state, 'state', limits.stateCharacters);
    for (const [key, { get }] of Object.entries(Object.getOwnPropertyDescriptors(state)))
      if (get !== undefined) warn('getter', [key]);
  };

  /** @param {string} input Runs one event, and returns a `GuestResult` as JSON. */
  const step = (input) => {
    call = createCall();
    const [mode, id, all, neighbors, isInitiator, encoded, kind, name, from, message] =
      JSON.parse(input);
    const hasTags = input.includes('{"@');
    const data = hasTags ? values.decode(encoded) : encoded;
    call.isLocating = mode === 'locate';
    const keepsInstance = mode === true;
    if (mode === 'trace') call.accesses = [];
    if (keepsInstance && (kind === 'start' || !keptInstances.has(id)))
      keptInstances.set(id, instantiate());
    const program = keepsInstance ? keptInstances.get(id) : instantiate();
    const node = createNode(id, all, neighbors, isInitiator);
    if (call.accesses !== null) {
      const known = [id, ...node.neighbors];
      Object.assign(node, { all: watchIds(node.all, known), peers: watchIds(node.peers, known) });
    }
    Object.freeze(node);
    call.isTopLevel = false;
    call.all = all;
    let state = data;
    if (kind === 'start') {
      call.handler = 'init';
      state = rejectPromise(program.init(node, data[0]));
      checkInitialState(state);
      if (state.leader === undefined) state.leader = null;
      call.handler = 'onStart';
      checkHandlerResult(program.onStart(watch(state), node), state);
    } else if (kind === 'timer') {
      checkHandlerResult(program.onTimer[name](watch(state), node), state);
    } else {
      const { type: _, ...fields } = message;
      const sent = 'body' in fields ? fields.body : fields;
      const body = hasTags ? values.decode(sent) : sent;
      checkHandlerResult(program.onMessage[name](watch(state), node, body, from), state, body);
    }
    if (call.accesses !== null) return JSON.stringify(call.accesses);
    const json = serialize(state, 'state', limits.stateCharacters);
    const status = readStatus(state);
    if (call.failure !== null) throw new Error();
    const { effects, logs, warnings } = call;
    return JSON.stringify({ json, ...status, effects, logs, warnings });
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

  installGlobals({ values, fail, warn, log, random, getTime });

  const spin = () => {
    for (;;);
  };
  return { load, step, explain, spin };
}
