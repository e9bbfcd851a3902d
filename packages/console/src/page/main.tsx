import { render } from 'preact';
import { keepLoggedIn } from './gateway/login.ts';
import { App } from './shell/app.tsx';

const root = document.getElementById('app');
if (root) render(<App />, root);
keepLoggedIn();
