/**
 * Builds every URL that is meant for someone else: on the course site if one was entered, and otherwise on this page.
 * Courses on one host share its storage, so each folder has its own course site. Show `LinkReach` beside such a URL.
 */
import { useSyncExternalStore } from 'react';
import { LINK_REACH_TEXTS, getLinkReach } from '../../scenario/links/linkReach';
import { isTrackingParameter } from '../../scenario/links/repairLink';
import { isMoodlePage, isMoodleResource, omitMoodleRevision } from './moodleUrls';
import type { StoredStore } from './storedStore';
import { createStoredFamily, createStoredText, PLAIN_TEXT } from './storedStore';

const sitesByFolder = createStoredFamily({
  ...PLAIN_TEXT,
  key: 'courseSite.',
  lifetime: 'browser',
});

/** Keeps the query parameters that a host may need, and nothing that names material. */
function toBaseUrl(address: string): string {
  const url = new URL(address);
  const isNeeded = (one: string): boolean =>
    !one.startsWith('lesson=') && !isTrackingParameter(one);
  url.search = url.search.slice(1).split('&').filter(isNeeded).join('&');
  url.hash = '';
  return url.href;
}

export type ParsedSite =
  | { readonly site: string }
  | { readonly problem: 'invalid' | 'password' | 'moodlePage' };

/** Accepts an address as people type it, or any link that was copied from the site. */
export function parseCourseSite(typed: string): ParsedSite {
  const text = typed
    .trim()
    .replace(/^[<("“]+/, '')
    .replace(/[>)"”.,]{1,9}$/, '');
  const hasScheme = /^https?:\/\//i.test(text);
  if (!hasScheme && !/^([\p{L}\d-]+(\.[\p{L}\d-]+)+(:\d+)?|[\w-]+:\d+)([/?#]|$)/u.test(text))
    return { problem: 'invalid' };
  let url: URL;
  try {
    url = new URL(hasScheme ? text : `https://${text}`);
  } catch {
    return { problem: 'invalid' };
  }
  // Chromium escapes a space in the host instead of refusing it.
  if (url.host.includes('%')) return { problem: 'invalid' };
  if (url.username + url.password !== '') return { problem: 'password' };
  if (!hasScheme && getLinkReach(url) !== 'anyone') url.protocol = 'http:';
  if (isMoodleResource(url)) {
    // Moodle then redirects to the file whatever its Display setting, and the browser keeps the fragment.
    url.searchParams.set('redirect', '1');
    url.searchParams.delete('forceview');
  } else if (isMoodlePage(url)) return { problem: 'moodlePage' };
  url.pathname = url.pathname.replace(/\/embed\.html$/, '/index.html');
  if (!/(\/|\.(html?|php|aspx?))$/i.test(url.pathname)) url.pathname += '/';
  return { site: toBaseUrl(url.href) };
}

const getFolder = (path: string): string => path.slice(0, path.lastIndexOf('/') + 1);

/** It is empty if the user chose to have no course site here, and null if there was no choice yet. */
const getChoiceStore = (): StoredStore<string | null> =>
  sitesByFolder.at(omitMoodleRevision(getFolder(window.location.pathname)));

function toSite(stored: string | null): string | null {
  const parsed = parseCourseSite(stored ?? '');
  return 'site' in parsed ? parsed.site : null;
}

export const getCourseSite = (): string | null => toSite(getChoiceStore().read());

/**
 * Until this folder has a choice, lists the sites of the host's other folders, and the one that
 * version 0.5 stored for all of them. Links already lead to this folder, so it is left out.
 */
export function listOfferedSites(): readonly string[] {
  if (getChoiceStore().read() !== null) return [];
  const stored = [
    createStoredText('courseSite', 'browser').read(),
    ...sitesByFolder.ids().map((folder) => sitesByFolder.at(folder).read()),
  ];
  const withoutIndex = (url: string): string => url.replace(/\/index\.html$/, '/');
  const here = withoutIndex(toBaseUrl(window.location.href));
  return [...new Set(stored.flatMap((one) => toSite(one) ?? []))].filter(
    (site) => withoutIndex(site) !== here,
  );
}

/** An empty `site` removes it. Returns false if the choice lasts only until the tab closes. */
export const setCourseSite = (site: string): boolean => getChoiceStore().save(site);

export const getShareUrl = (fragment: string): string =>
  (getCourseSite() ?? toBaseUrl(window.location.href)) + fragment;

/** Says who can open the links, or returns null if anyone can. */
export function findReachWarning(): string | null {
  const reach = getLinkReach(new URL(getShareUrl('')));
  return reach === 'anyone' ? null : LINK_REACH_TEXTS[reach];
}

const subscribe = (listener: () => void): (() => void) => getChoiceStore().subscribe(listener);

export const useCourseSite = (): string | null =>
  useSyncExternalStore(subscribe, getCourseSite, getCourseSite);

export function useShareUrl(fragment: string): string {
  useCourseSite();
  return getShareUrl(fragment);
}
