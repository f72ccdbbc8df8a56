language: typescript
app: npx --no tsc >&2 && node --enable-source-maps main.js
