"""Random histories of API calls, a model of what clients were told, and the laws that must hold throughout."""
