/**
 * Conformance tests that run on every distinct variant of every registered algorithm. Rules and
 * their conditions have a separate suite.
 *
 * @module-tag full
 */
import { describe, expect, it } from 'vitest';
import type {
  AnyMessage,
  MessageFieldKind,
  ProtocolLayer,
  LayerState,
  Step,
} from '../engine/protocol';
import { freezeDeep } from '../engine/testing/freezeDeep';
import { getPropertyCategory } from '../properties/propertyCategory';
import { loadProperties } from '../properties/registry';
import { isRequiredToHaveAllDocsAndTests } from './testing/completeAlgorithms';
import {
  createFaultFreeRunSpec,
  allAlgorithmVariants,
  listVariantScenarios,
  runOperatorDeletions,
  runToCompletion,
  createPresetRunSpec,
  createFaultyRunSpec,
  listParamVariations,
} from './testing/conformanceRuns';
import { getAlgorithmPresets } from '../scenario/library/loadAlgorithmPresets';
import { PLACEHOLDER } from '../lib/textFormats';
import { getSharedValues } from '../narration/phraseFormat';

describe.each(allAlgorithmVariants.map((one) => [one.name, one] as const))('%s', (_, one) => {
  const { algorithm } = one;
  const { presentation } = algorithm;
  const texts = presentation.texts.en;

  it('produces the same hash with or without an observer, and a different hash for another seed', () => {
    const hash = runToCompletion(createFaultyRunSpec(one, 5, 'a'), null).hash();
    expect(runToCompletion(createFaultyRunSpec(one, 5, 'a'), () => undefined).hash()).toBe(hash);
    expect(runToCompletion(createFaultyRunSpec(one, 5, 'b'), null).hash()).not.toBe(hash);
  });

  it('has properties of its own to check', async () => {
    const categories = (await loadProperties(algorithm.id)).map(getPropertyCategory);
    expect(categories.filter((category) => category !== 'simulator')).not.toEqual([]);
  });

  it('never mutates past states or messages, and keeps its state JSON-serializable', () => {
    runToCompletion(
      createFaultyRunSpec(one, 5, 'frozen', { disk: { loUs: 500, hiUs: 4000 } }),
      (step) => {
        freezeDeep(step.before);
        freezeDeep(step.message);
        for (const effect of step.effects) if (effect.do === 'send') freezeDeep(effect.message);
        if (step.event.number % 50 === 0 && step.after !== null) {
          expect(JSON.parse(JSON.stringify(step.after))).toEqual(step.after);
        }
      },
    );
  });

  it('restarts with only its durable state', () => {
    let restarts = 0;
    // Remember each node's on-disk state from before the step, because a restart may itself write
    // to disk.
    const durable = new Map<string, object>();
    runToCompletion(createFaultyRunSpec(one, 5, 'restart'), (step) => {
      const { event, world } = step;
      if (event.kind === 'restart') {
        restarts++;
        expect((step.before as LayerState).stable).toEqual(durable.get(step.node as string));
      }
      for (const id of world.candidates) durable.set(id, world.node(id).durable);
    });
    expect(restarts).toBeGreaterThanOrEqual(3);
  });

  it('elects a leader in fault-free clusters of 1 to 25 nodes', () => {
    for (let nodes = 1; nodes <= 25; nodes++) {
      const kernel = runToCompletion(createFaultFreeRunSpec(one, nodes), null);
      expect(kernel.view.leaderships, `${nodes} nodes`).toHaveLength(1);
    }
  });

  it('declares a schema and a label for every message it sends', () => {
    const seen = new Map<string, AnyMessage>();
    const note = (step: Step): void => {
      for (const effect of step.effects) {
        if (effect.do === 'send') seen.set(effect.message.type, effect.message);
      }
    };
    runToCompletion(createFaultyRunSpec(one, 5, 'words'), note);
    runToCompletion(createFaultFreeRunSpec(one, 5), note);
    for (const more of listParamVariations(one))
      runToCompletion(createFaultyRunSpec(more, 5, 'words'), note);
    // Some messages are sent only in response to a user action.
    for (const document of listVariantScenarios(one))
      runToCompletion(createPresetRunSpec(one.whole, document), note);
    runOperatorDeletions(one, note);
    // A message type is declared by the node kind that handles it.
    const kinds = Object.values(algorithm.kinds);
    const parts = kinds.map((kind) => kind.parts[kind.order[0] ?? '']);
    const own = Object.assign(
      {},
      ...parts.map((part) => part?.messages),
    ) as ProtocolLayer['messages'];
    // Message types of an embedded protocol, such as Raft inside etcd, have its name as a prefix.
    // This test does not require all of them to be sent.
    const embedded = kinds.flatMap((kind) =>
      kind.order
        .slice(1)
        .flatMap((name) =>
          Object.entries(kind.parts[name]?.messages ?? {}).map(
            ([type, schema]) => [`${name}/${type}`, schema] as const,
          ),
        ),
    );
    const schemas: ProtocolLayer['messages'] = { ...own, ...Object.fromEntries(embedded) };
    for (const [type, message] of seen) {
      const schema = schemas[type];
      const fields = Object.keys(message).filter((field) => field !== 'type');
      const declared = Object.keys(schema ?? {}).filter(
        (field) => fields.includes(field) || !isOptionalField(schema?.[field]),
      );
      if (schema?.['*'] === undefined) expect(fields.sort(), type).toEqual(declared.sort());
      const style = presentation.messages[type]?.(message);
      expect(texts[style?.word ?? ''], `plain label of ${type}`).toBeTypeOf('string');
      expect((style?.initial ?? '').length, `abbreviation of ${type}`).toBeGreaterThan(0);
      expect(presentation.routine(message)).toBeTypeOf('boolean');
    }
    const outer = [...seen.keys()].filter((type) => !type.includes('/'));
    expect(outer.sort()).toEqual(Object.keys(own).sort());
  });

  it('has text for every role, timer and parameter', () => {
    const roles = new Set<string>();
    runToCompletion(createFaultyRunSpec(one, 5, 'roles'), (step) => {
      for (const effect of step.effects) if (effect.do === 'becomes') roles.add(effect.role);
    });
    for (const role of roles)
      expect(texts[presentation.roles[role]?.word ?? ''], role).toBeTypeOf('string');
    for (const wait of Object.values(presentation.waits))
      expect(texts[wait.word]).toBeTypeOf('string');
    for (const param of algorithm.params)
      expect(texts[param.help], param.name).toBeTypeOf('string');
    for (const { help, name } of isRequiredToHaveAllDocsAndTests(algorithm.id)
      ? algorithm.params
      : [])
      expect(texts[`${help}.label`], name).toBeTypeOf('string');
    const { assumes, differs } = presentation.about;
    expect(assumes).not.toEqual([]);
    if (isRequiredToHaveAllDocsAndTests(algorithm.id)) expect(differs).not.toEqual([]);
    for (const { key } of presentation.deviations ?? []) expect(differs).toContain(key);
    for (const key of [...assumes, ...differs]) expect(texts[key], key).toBeTypeOf('string');
  });

  it('has a label for every node action', () => {
    const parts = Object.values(algorithm.kinds).flatMap((kind) => Object.values(kind.parts));
    for (const part of parts) {
      for (const action of Object.keys(part.actions ?? {})) {
        expect(texts[`action.${action}`], action).toBeTypeOf('string');
      }
    }
  });

  it('provides a value for every placeholder in its captions', () => {
    runToCompletion(createFaultyRunSpec(one, 5, 'says'), (step) => {
      for (const effect of step.effects) {
        if (effect.do !== 'rule') continue;
        const phrase = presentation.sentences[effect.id]?.(step) ?? null;
        if (phrase === null) continue;
        // A caption that includes a count is stored under plural keys such as `_other`, not under
        // its plain key.
        const text = texts[phrase.key] ?? texts[`${phrase.key}_other`];
        if (texts[phrase.key] === undefined) {
          expect(texts[`${phrase.key}_one`], phrase.key).toBeTypeOf('string');
        }
        expect(text, phrase.key).toBeTypeOf('string');
        const values = { ...getSharedValues(texts), ...phrase.values };
        for (const [, name] of (text ?? '').matchAll(PLACEHOLDER)) {
          expect(values[name as string], `${phrase.key} needs ${name}`).toBeDefined();
        }
      }
    });
  });

  it('has scenarios with titles and descriptions', () => {
    expect(getAlgorithmPresets(algorithm).length).toBeGreaterThanOrEqual(
      isRequiredToHaveAllDocsAndTests(algorithm.id) ? 4 : 1,
    );
    for (const { id, title, watch } of getAlgorithmPresets(algorithm)) {
      expect(title, id).not.toBe('');
      expect(watch, id).not.toBe('');
    }
  });
});

function isOptionalField(kind: MessageFieldKind | undefined): boolean {
  return typeof kind === 'object' && 'maybe' in kind;
}
