own text f5c16004c871
