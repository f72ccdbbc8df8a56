// fails
import { ClusterApp, OutputFile } from 'kvorum';

new OutputFile(new ClusterApp(), 'notes', { path: '../notes.txt', content: '', mode: 0o77 });
