import { useEffect, useRef } from 'preact/hooks';
import { ClusterPage } from '../cluster/cluster-page.tsx';
import { lostSinceMs } from '../gateway/connection.ts';
import { endedLogin, needs, session } from '../gateway/session.ts';
// Drafts must end with a logout on any page.
import '../keys/drafts.ts';
import { NoticeView } from '../parts/notice.tsx';
import { Problem } from '../parts/parts.tsx';
import { ownRights, useOwnRights } from '../users/own-rights.ts';
import { mayEdit } from './access.ts';
import { addressOf, type PageName, place } from './location.ts';
import { CodePage, LoginAgain, LoginPage, SessionMenu } from './login.tsx';
import { LostConnection } from './lost-connection.tsx';
import { useResponse } from './use-response.ts';

type Page = () => preact.JSX.Element | null;

/** A page that is loaded when it is opened, which keeps the first download small. */
function lazy(load: () => Promise<{ readonly Content: Page }>): Page {
  return () => {
    const { value: loaded, error } = useResponse(load, []);
    if (error) return <Problem error={error} />;
    return loaded ? <loaded.Content /> : null;
  };
}

const KeysPage = lazy(async () => ({ Content: (await import('../keys/keys-page.tsx')).KeysPage }));
const UsagePage = lazy(async () => ({ Content: (await import('../usage/usage-page.tsx')).UsagePage }));
const LivePage = lazy(async () => ({ Content: (await import('../live/live-page.tsx')).LivePage }));
const ClientsPage = lazy(async () => ({ Content: (await import('../clients/clients-page.tsx')).ClientsPage }));
const LeasesPage = lazy(async () => ({ Content: (await import('../leases/leases-page.tsx')).LeasesPage }));
const UsersPage = lazy(async () => ({ Content: (await import('../users/users-page.tsx')).UsersPage }));
const BackupsPage = lazy(async () => ({ Content: (await import('../backups/backups-page.tsx')).BackupsPage }));

const pages: Readonly<Record<PageName, { readonly title: string; readonly content: Page }>> = {
  cluster: { title: 'Cluster', content: ClusterPage },
  keys: { title: 'Keys', content: KeysPage },
  usage: { title: 'Usage', content: UsagePage },
  live: { title: 'Live', content: LivePage },
  clients: { title: 'Clients', content: ClientsPage },
  leases: { title: 'Leases', content: LeasesPage },
  users: { title: 'Users', content: UsersPage },
  backups: { title: 'Backups', content: BackupsPage },
};

export function App() {
  const { page } = place.value;
  const { title, content: Content } = pages[page];
  const main = useRef<HTMLElement>(null);
  useOwnRights();
  const isFirst = useRef(true);
  const isReadOnly = !mayEdit || ownRights.value?.writable?.length === 0;
  useEffect(() => {
    document.title = `${title} – Quorate console`;
    // Moving the focus makes screen readers announce a new page. They announce the first one by themselves. By itself,
    // the browser would scroll the heading behind the navigation.
    if (!isFirst.current) {
      main.current?.focus({ preventScroll: true });
      window.scrollTo(0, 0);
    }
    isFirst.current = false;
  }, [title]);
  return (
    <>
      <header class="top">
        <a class="brand" href="#/cluster">
          Quorate
        </a>
        <nav aria-label="Pages">
          {Object.entries(pages).map(([name, each]) => (
            <a key={name} href={addressOf(name as PageName)} aria-current={name === page ? 'page' : undefined}>
              {each.title}
            </a>
          ))}
        </nav>
        <div class="who">
          {isReadOnly && <span class="badge">Read-only</span>}
          <SessionMenu />
        </div>
      </header>
      <main ref={main} tabIndex={-1} class={`page-${page}`}>
        <LostConnection />
        <NoticeView />
        <div class={`page ${lostSinceMs.value === undefined ? '' : 'outdated'}`}>
          {needs.value === 'code' ? (
            <CodePage />
          ) : needs.value === 'login' && endedLogin.value === undefined ? (
            <LoginPage />
          ) : (
            // Another user starts with a new page.
            <Content key={endedLogin.value?.name ?? session.value?.name} />
          )}
        </div>
        {needs.value === 'login' && endedLogin.value !== undefined && <LoginAgain {...endedLogin.value} />}
      </main>
    </>
  );
}
