/**
 * Decides which student each received item counts for, and whose ID a submission carries. The
 * sender takes precedence over the ID, because a student can enter any ID.
 */
import { groupBy } from '../../lib/collections/groupBy';
import { normalizeStudentId } from '../../lessons/templates/instanceIdentity';
import { resolveAccounts } from '../rosters/lmsAccounts';
import type { ReceivedItem } from './receiveSubmissions';
import type { RosterStudent } from '../rosters/roster';
import { isEmailAddress } from '../rosters/rosterColumns';
import { createRosterIndex } from '../rosters/rosterIndex';
import type { Sender } from './senders';
import { areNamesCompatible } from './senders';

/** A student, known from the roster, from an LMS or table, or only from a submission. */
export interface Person {
  /** Empty for an account that is not on the roster and has no known ID. */
  readonly id: string;
  readonly name: string;
  readonly email: string;
  readonly onRoster?: RosterStudent;
  readonly account?: Sender;
}

export interface AssignedItem extends ReceivedItem {
  /** Who the item counts for. Null if there is neither a submission nor a known sender. */
  readonly person: Person | null;
  /** The student whose ID is in the submission, if that is someone else. */
  readonly owner?: Person;
  readonly isIdOnRoster: boolean;
}

export interface Assignments {
  /** The roster's students in order, and then everyone else in order of appearance. */
  readonly people: readonly Person[];
  readonly items: readonly AssignedItem[];
}

/** Someone who sends this many students' submissions is collecting them, like a teaching assistant. */
const COLLECTOR_IDS = 3;

const getClaimedId = ({ submission }: ReceivedItem): string | null =>
  submission && normalizeStudentId(submission.studentId);

const getAccountKey = ({ sender }: ReceivedItem): string | null =>
  sender?.kind === 'account' ? JSON.stringify(sender.lmsId ?? sender.ids) : null;

const isFromCollector = (items: readonly ReceivedItem[]): boolean =>
  new Set(items.flatMap((item) => getClaimedId(item) ?? [])).size >= COLLECTOR_IDS;

/** Removes the sender from emails that forward or quote students' links. An LMS roster also lists the staff. */
function removeCollectors(items: readonly ReceivedItem[]): ReceivedItem[] {
  const emails = items.filter(({ sender }) => sender?.kind === 'email');
  const bySender = groupBy(emails, ({ sender }) => sender?.ids[0] ?? sender?.name);
  const collected = new Set([...bySender.values()].filter(isFromCollector).flat());
  return items.map((item) => (collected.has(item) ? { ...item, sender: null } : item));
}

/** Creates one person for each account among `items`. */
function findAccounts(items: readonly ReceivedItem[]): Map<ReceivedItem, Person> {
  const people = new Map<ReceivedItem, Person>();
  for (const [key, group] of groupBy(items, getAccountKey)) {
    const account = group[0]?.sender;
    if (key === null || !account || isFromCollector(group)) continue;
    const { name, ids } = account;
    const person = { id: ids[0] ?? '', name, email: ids.find(isEmailAddress) ?? '', account };
    for (const item of group) people.set(item, person);
  }
  return people;
}

export function assignToStudents(
  received: readonly ReceivedItem[],
  roster: readonly RosterStudent[],
): Assignments {
  const items = resolveAccounts(removeCollectors(received), roster);
  const index = createRosterIndex(
    roster,
    items.flatMap(({ sender }) => sender ?? []),
  );
  const rosterPeople = new Map(
    roster.map((one): [RosterStudent, Person] => [
      one,
      { id: one.id, name: one.name, email: one.email, onRoster: one },
    ]),
  );
  const toPerson = (student?: RosterStudent): Person | undefined =>
    student && rosterPeople.get(student);
  const findClaimed = ({ submission }: ReceivedItem): RosterStudent | undefined =>
    submission === null ? undefined : index.findById(submission.studentId);

  const senders = new Map<ReceivedItem, Person>();
  for (const item of items) {
    const person = toPerson(
      item.sender ? index.findSender(item.sender, findClaimed(item)) : undefined,
    );
    if (person !== undefined) senders.set(item, person);
  }
  const accounts = findAccounts(items.filter((item) => !senders.has(item)));
  for (const [item, person] of accounts) senders.set(item, person);
  const accountsById = new Map(
    [...accounts.values()].flatMap((person) =>
      (person.account?.ids ?? []).map((id): [string, Person] => [normalizeStudentId(id), person]),
    ),
  );

  /** Accounts that turned out to be another person, as when the roster has IDs but no names. */
  const aliases = new Map<Person, Person>();

  /** Returns the person to whom the ID of these submissions belongs, or null if that is unclear. */
  function findOwner(id: string, group: readonly ReceivedItem[]): Person | null {
    const [first] = group;
    const { studentId = '', name = '' } = first?.submission ?? {};
    const candidates = [...new Set(group.flatMap((item) => senders.get(item) ?? []))];
    const named = candidates.filter((one) =>
      group.some(({ submission }) => areNamesCompatible(one.name, submission?.name ?? '')),
    );
    const [likely, rival] = named.length > 0 ? named : candidates;
    const onRoster = toPerson(first && findClaimed(first));
    if (onRoster !== undefined) {
      // If nothing tells the senders apart, all count as this student, who is then flagged.
      const isComparable = onRoster.name !== '' && onRoster.name !== onRoster.id;
      const unmatched = (named.length > 0 ? named : candidates).filter((one) => !one.onRoster);
      if (!isComparable || !candidates.includes(onRoster))
        for (const one of unmatched) if (!aliases.has(one)) aliases.set(one, onRoster);
      return onRoster;
    }
    const account = accountsById.get(id);
    if (account !== undefined) return account;
    if (likely !== undefined) return rival === undefined ? likely : null;
    const email = first?.sender?.ids.find(isEmailAddress) ?? '';
    const senderName = first?.sender?.kind === 'email' ? first.sender.name : '';
    return (
      toPerson(index.findByName(name)) ?? { id: studentId.trim(), name: name || senderName, email }
    );
  }

  const owners = new Map<string | null, Person | null>();
  for (const [id, group] of groupBy(items, getClaimedId))
    if (id !== null) owners.set(id, findOwner(id, group));

  const resolve = (person?: Person | null): Person | null =>
    person ? (aliases.get(person) ?? person) : null;
  const byGroup = groupBy(items, ({ sender }) => sender?.group);
  /** A group may solve the variant of any member. */
  const isInGroup = (person: Person, group?: string): boolean =>
    group !== undefined && (byGroup.get(group) ?? []).some((one) => senders.get(one) === person);
  const assigned = items.map((item): AssignedItem => {
    const owner = resolve(owners.get(getClaimedId(item)));
    const person =
      resolve(senders.get(item)) ?? owner ?? toPerson(index.findById(item.claimedId ?? '')) ?? null;
    const isIdOnRoster = findClaimed(item) !== undefined;
    const isForeign = owner !== null && owner !== person && !isInGroup(owner, item.sender?.group);
    return { ...item, person, isIdOnRoster, ...(isForeign && { owner }) };
  });
  const people = new Set([
    ...rosterPeople.values(),
    ...assigned.flatMap(({ person }) => person ?? []),
  ]);
  return { people: [...people], items: assigned };
}
